package org.quorate.pmxcfs.fuse;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.clusterfs.node.Writing;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.TreePath;

/** One system call can be several changes. If a later one times out, the call must not claim with EBUSY that nothing has changed. */
class PartialCallTest {
    /** Lets syncs and renames of the file {@code new} time out before they are sent. */
    private record TimingOut(Writing writing) implements Writing {
        @Override
        public boolean isQuorate() {
            return true;
        }

        @Override
        public void change(Operation operation, Consumer<Result> caller) {
            if (operation instanceof Operation.Rename && operation.path().equals(TreePath.of("new"))) {
                caller.accept(Result.refused(Errno.EBUSY));
            } else {
                writing.change(operation, caller);
            }
        }

        @Override
        public void append(TreePath path, byte[] data, Consumer<Result> caller) {
            writing.append(path, data, caller);
        }

        @Override
        public void sync(Consumer<Result> caller) {
            caller.accept(Result.refused(Errno.EBUSY));
        }

        @Override
        public void tellOthers(int subtype, byte[] body) {}

        @Override
        public void tick() {}
    }

    @Test
    void aCallThatHasChangedSomethingFailsWithEio(@TempDir Path place) throws Exception {
        assumeTrue(FuseMount.obstacle().isEmpty(), FuseMount.obstacle());
        assumeTrue(System.getProperty("user.name").equals("root"), "mounting for all users needs root");
        try (MountedTree mounted = MountedTree.through(place, TimingOut::new)) {
            Path file = Files.createFile(place.resolve("f"));
            Path next = Files.createFile(place.resolve("new"));
            assertThatThrownBy(() -> Files.move(next, file, ATOMIC_MOVE))
                    .hasMessageContaining("Device or resource busy");

            assertThatThrownBy(() -> Files.writeString(file, "a", WRITE, SYNC)).hasMessage("Input/output error");
            assertThat(file).hasContent("a");
            try (FileChannel _ = FileChannel.open(file, WRITE)) {
                assertThatThrownBy(() -> Files.move(next, file, ATOMIC_MOVE))
                        .hasMessageContaining("Input/output error");
                assertThat(mounted.paths()).as("the open target was hidden").doesNotContain("f");
            }
        }
    }
}

package org.quorate.ha.daemons.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.ha.HaException;
import org.quorate.ha.store.PveMount;

class LinuxMountPointTest {
    @Test
    void anEmptyMountPointIsNeitherReadNorWritten(@TempDir Path mount) {
        PveMount files = new PveMount(new LinuxMountPoint(mount));
        List<ThrowingCallable> calls = List.of(
                () -> files.read("a"),
                () -> files.modificationTime("a"),
                () -> files.write("a", ""),
                () -> files.delete("a"),
                () -> files.createDirectory("a"));

        calls.forEach(call -> assertThatExceptionOfType(HaException.class)
                .isThrownBy(call)
                .withMessageEndingWith("/a' - the cluster file system is not mounted"));
        assertThat(new LinuxMountPoint(mount).isQuorate()).isFalse();
        assertThat(mount).isEmptyDirectory();
    }

    @Test
    void filesAndLocksWork(@TempDir Path mount) throws IOException {
        Files.createSymbolicLink(mount.resolve("local"), Path.of("nodes/a"));
        PveMount files = new PveMount(new LinuxMountPoint(mount));
        assertThat(new LinuxMountPoint(mount).isQuorate()).isTrue();
        assertThat(files.read("ha/a")).isEmpty();
        assertThat(files.modificationTime("ha")).isEmpty();

        assertThat(files.createDirectory("ha")).isTrue();
        assertThat(files.createDirectory("ha")).isFalse();
        files.write("ha/a", "not UTF-8: \udcff");
        files.rename("ha/a", "ha/b");
        assertThat(files.read("ha/b")).contains("not UTF-8: \udcff");
        files.setModificationTime("ha", 4711);
        assertThat(files.modificationTime("ha")).hasValue(4711);

        files.delete("ha/b");
        files.delete("ha/b");
        assertThat(mount.resolve("ha")).isEmptyDirectory();
    }
}

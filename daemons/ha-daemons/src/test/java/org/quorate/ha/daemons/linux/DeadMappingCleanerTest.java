package org.quorate.ha.daemons.linux;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.host.CephKernelClients;

@SuppressWarnings("NullAway.Init") // JUnit sets the directory.
class DeadMappingCleanerTest {
    private static final String REMOVE = "bus/rbd/remove_single_major";

    @TempDir
    Path sys;

    private final List<String> log = new ArrayList<>();
    private DeadMappingCleaner cleaner;

    private void write(String path, String text) throws IOException {
        Files.createDirectories(sys.resolve(path).resolveSibling(""));
        Files.writeString(sys.resolve(path), text);
    }

    private void map(int id, String image) throws IOException {
        write("bus/rbd/devices/" + id + "/name", image + "\n");
        write("bus/rbd/devices/" + id + "/image_id", "ab" + id + "\n");
        write("bus/rbd/devices/" + id + "/cluster_fsid", "f00\n");
        write("bus/rbd/devices/" + id + "/client_id", "client42\n");
    }

    private void watch(int... ids) throws IOException {
        StringBuilder text = new StringBuilder("REQUESTS 0 homeless 0\nLINGER REQUESTS\n");
        for (int id : ids) {
            text.append("1\tosd0\t2.5f\t2.1f\t[0]/0\t[0]/0\te20\trbd_header.ab" + id + "\t0x20\t0\tWC/0\n");
        }
        write("kernel/debug/ceph/f00.client42/osdc", text + "BACKOFFS\n");
    }

    @BeforeEach
    void mapImages() throws IOException {
        cleaner = new DeadMappingCleaner(new CephKernelClients(sys), log::add);
        write(REMOVE, "");
        map(0, "vm-100-disk-0");
        map(1, "backups");
        map(2, "base-900-disk-0");
        write("block/rbd2/ro", "1\n");
    }

    @Test
    void onlyImagesOfGuestsThatStayWithoutAWatchAreUnmapped() throws IOException {
        watch(1);
        cleaner.clean();
        watch(0, 1);
        cleaner.clean();
        cleaner.clean();
        watch();
        cleaner.clean();
        assertThat(sys.resolve(REMOVE)).isEmptyFile();

        cleaner.clean();
        assertThat(sys.resolve(REMOVE)).hasContent("2");
        assertThat(log)
                .containsExactly(
                        "removed the dead mapping /dev/rbd0 of vm-100-disk-0",
                        "removed the dead mapping /dev/rbd2 of base-900-disk-0");
    }

    @Test
    void aMappingThatWaitsForASlowOsdToRenewItsWatchStays() throws IOException {
        write("kernel/debug/ceph/f00.client42/osdc", """
                REQUESTS 1 homeless 0
                7\tosd0\t2.5f\t2.1f\t[0]/0\t[0]/0\te20\trbd_header.ab0\t0x400024\t1\twatch-unwatch
                LINGER REQUESTS
                BACKOFFS
                """);
        cleaner.clean();
        cleaner.clean();
        assertThat(sys.resolve(REMOVE)).isEmptyFile();
    }

    @Test
    void nothingIsUnmappedWithoutDebugfs() {
        cleaner.clean();
        cleaner.clean();
        assertThat(sys.resolve(REMOVE)).isEmptyFile();
        assertThat(log).singleElement().asString().startsWith("cannot find out");
    }
}

package org.quorate.host.systemd;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Observes the process 7 of app.service in an imitated /proc. The machine has an NFS share on /srv/nfs. */
class DataDirectoriesTest {
    private static final Instant STARTED = Instant.parse("2027-01-01T12:00:00Z");
    private static final String MOUNTS = """
            1 0 0:30 / / rw - overlay overlay rw
            2 1 0:40 / /srv/nfs rw - nfs4 nas:/export rw
            """;

    private final Path root;
    private int descriptors = 3;
    private int mountId = 1;

    DataDirectoriesTest(@TempDir Path root) throws IOException {
        this.root = root;
        write("/proc/self/mountinfo", MOUNTS);
        write("/proc/7/mountinfo", MOUNTS);
        runsAs((int) Files.getAttribute(root, "unix:uid"));
        worksIn("/");
    }

    private Path write(String path, String text) throws IOException {
        Path file = Path.of(root + path);
        Files.createDirectories(requireNonNull(file.getParent()));
        return Files.writeString(file, text);
    }

    private Path data(String path, int readSeconds, int writtenSeconds) throws IOException {
        Path file = write(path, "data");
        Files.getFileAttributeView(file, BasicFileAttributeView.class)
                .setTimes(
                        FileTime.from(STARTED.plusSeconds(writtenSeconds)),
                        FileTime.from(STARTED.plusSeconds(readSeconds)),
                        null);
        return file;
    }

    private void runsAs(int uid) throws IOException {
        write(
                "/proc/7/status",
                "Name:\tapp\nUid:\t0\t%d\t0\t0\nGid:\t0\t5\t0\t0\nGroups:\t6 7 \nVmRSS:\t1".formatted(uid));
    }

    private void worksIn(String directory) throws IOException {
        Files.deleteIfExists(root.resolve("proc/7/cwd"));
        Files.createSymbolicLink(root.resolve("proc/7/cwd"), Path.of(directory));
    }

    private void opens(String path, String flags) throws IOException {
        write("/proc/7/fdinfo/" + descriptors, "flags:\t" + flags + "\nmnt_id:\t" + mountId + '\n');
        Files.createSymbolicLink(
                Files.createDirectories(root.resolve("proc/7/fd")).resolve("" + descriptors++), Path.of(path));
    }

    private DataDirectories.Usage usage() throws IOException {
        return new DataDirectories(root)
                .usedBy(List.of(new RunningUnit("app.service", root, List.of("7", "8"), STARTED, 0)));
    }

    @Test
    void filesThatAreOpenForWritingOrMappedCountWithTheirOutermostDirectory() throws IOException {
        for (String file : List.of("/opt/a/db", "/opt/a/wal/1", "/srv/b.db")) {
            data(file, -9, -9);
            opens(file, "0100002");
        }
        data("/opt/input/table", -9, -9);
        opens("/opt/input/table", "0100000");
        data("/data/m/data.mdb", -9, -9);
        write(
                "/proc/7/maps",
                "1-2 rw-s 00000000 08:01 12     /data/m/data.mdb\n2-3 rw-p 00000000 08:01 13  /opt/input/table\n");
        assertThat(usage().local()).containsExactly("/data/m", "/opt/a", "/srv/b.db");
        assertThat(usage().processes().getFirst().groups()).containsExactly("5", "6", "7");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/var/log/app/x",
                "/opt/app/logs/x",
                "/opt/app/a.log",
                "/opt/app/a.log.1.gz",
                "/opt/app/error_log",
                "/run/app/x",
                "/var/cache/app/x",
                "/tmp/x",
                "/var/lib/app/.history",
                "/var/lib/app/a.pid",
                "/opt/a/x (deleted)",
                "/usr/share/x"
            })
    void logsAndScratchFilesAreNoData(String file) throws IOException {
        data(file, 9, 9);
        opens(file, "0100002");
        assertThat(usage().local()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "/var/lib/app, /, -9, 9, true",
        "/var/lib/app, /, 9, -9, true",
        "/var/lib/app, /, -9, -9, false",
        "/var/lib/db, /var/lib/db, -9, -9, true",
        "/var/lib/db, /, 9, 9, false",
        "/opt/db, /opt/db, -9, 9, true",
        "/opt/db, /opt/db, 9, -9, false",
        "/srv, /srv, 9, 9, false"
    })
    void aClosedFileCountsWhereTheProgramWorks(String directory, String current, int read, int written, boolean counts)
            throws IOException {
        assumeTrue(
                Files.getAttribute(root, "unix:uid").equals(0),
                "the directories of another user would count as its own");
        data(directory + "/sub/dump", read, written);
        worksIn(current);
        assertThat(usage().local()).isEqualTo(counts ? List.of(directory) : List.of());
    }

    @Test
    void aDirectoryOnTheCommandLineCountsUnlessItIsMarkedOrIsALink() throws IOException {
        data("/opt/x/y/store/state", 9, 9);
        Files.createSymbolicLink(root.resolve("opt/link"), root.resolve("opt/x"));
        write("/proc/7/cmdline", "app\0--dir=/opt/x/y/store\0/opt/link/y/store\0/opt/x/y/store/state/no\0");
        assertThat(usage().local()).containsExactly("/opt/x/y/store");
        write("/opt/x/" + DataDirectories.MARKER, "");
        assertThat(usage().local()).isEmpty();
    }

    @Test
    void aDirectoryOfItsUserCountsUnlessItWritesToSharedStorage() throws IOException {
        assumeTrue(Files.getAttribute(root, "unix:uid").equals(0), "only root can give files away");
        Path file = data("/var/lib/other/db", 9, 9);
        Files.setAttribute(file, "unix:uid", 104);
        Files.setAttribute(requireNonNull(file.getParent()), "unix:uid", 104);
        runsAs(104);
        assertThat(usage().local()).containsExactly("/var/lib/other");
        worksIn("/srv/nfs/app");
        assertThat(usage().local()).isEmpty();
        assertThat(usage().shared()).containsExactly("/srv/nfs/app");
    }

    @Test
    void aBindMountOfTheProcessLeadsToItsSource() throws IOException {
        data("/var/lib/app/db", -9, -9);
        mountId = 3;
        opens("/var/lib/app/db", "02");
        write("/proc/7/mountinfo", MOUNTS + "3 1 0:40 /app /var/lib/app rw - nfs4 nas:/export rw\n");
        assertThat(usage().local()).isEmpty();
        assertThat(usage().shared()).containsExactly("/srv/nfs/app");
    }

    @Test
    void noSpellingOfAnArgumentLeadsIntoAShareOrACommonDirectory() throws IOException {
        data("/srv/nfs/app/db", 9, 9);
        data("/opt/x/y/z/db", 9, 9);
        write("/proc/7/cmdline", "app\0/srv//nfs/app\0/opt/\0//\0" + "/a".repeat(60_000) + '\0');
        assertThat(usage().local()).isEmpty();
    }

    @Test
    void theStateOfADynamicUserCountsWhoeverOwnsIt() throws IOException {
        data("/var/lib/private/app/state", 9, 9);
        Files.createSymbolicLink(root.resolve("var/lib/app"), Path.of("private/app"));
        runsAs(61_234);
        assertThat(usage().local()).containsExactly("/var/lib/private/app");
    }

    @Test
    void stateThatARestartedServerHasNotTouchedYetIsNotGoneUntilItIsMarked() throws IOException {
        assertThat(usage().isIdle()).isFalse();
        data("/var/lib/app/sub/dump", -9, -9);
        assertThat(usage().isIdle()).isTrue();
        write("/var/lib/app/" + DataDirectories.MARKER, "");
        assertThat(usage().isIdle()).isFalse();
    }
}

package org.quorate.pmxcfs.rrd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the writing of RRD files with a fake rrdcached and with the real programs. */
class RrdFileWriterTest {
    private static final String GAUGE = ":GAUGE:120:0:U";
    private static final String DERIVE = ":DERIVE:120:0:U";
    private static final String ARCHIVES = " RRA:AVERAGE:0.5:1:1440 RRA:AVERAGE:0.5:30:1440 RRA:AVERAGE:0.5:360:1440"
            + " RRA:AVERAGE:0.5:10080:570 RRA:MAX:0.5:1:1440 RRA:MAX:0.5:30:1440 RRA:MAX:0.5:360:1440"
            + " RRA:MAX:0.5:10080:570";

    @TempDir
    private Path directory;

    private final List<String> lines = Collections.synchronizedList(new ArrayList<>());

    private RrdFileWriter.Settings settings() {
        return RrdFileWriter.Settings.MACHINES
                .withDirectory(directory.resolve("db"))
                .withSocket(directory.resolve("socket"));
    }

    private RrdFileWriter start(RrdFileWriter.Settings settings) {
        return RrdFileWriter.start(
                settings,
                (domain, level, text) -> lines.add("[%s] %s: %s".formatted(domain.word(), level.word(), text)));
    }

    private void await(String what, BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("%s; log: %s", what, lines).isLessThan(deadline);
            Thread.sleep(10);
        }
    }

    private static long midnight() {
        ZoneId zone = ZoneId.systemDefault();
        return LocalDate.now(zone).atStartOfDay(zone).toEpochSecond();
    }

    private static String columns(String names, String type) {
        return "DS:" + names.replace(" ", type + " DS:") + type;
    }

    @Test
    void whatIsSaidToRrdcached() throws Exception {
        Path db = directory.resolve("db");
        Files.createDirectories(db.resolve("pve-node-9.0"));
        Files.createFile(db.resolve("pve-node-9.0/there"));
        try (FakeRrdcached daemon =
                        new FakeRrdcached(directory.resolve("socket"), line -> "1 done\nand a line more\n");
                RrdFileWriter files = start(settings())) {
            files.sampled("pve-storage-9.0/n1/local", "1000:5:4");
            files.sampled("pve2.3-vm/100", "1:name:running:0:1000:1:2:3:4:5:6:7:8:9:10");
            files.sampled("pve-node-10/there", "1:2:1000:1:2:3:4:5:6:7:8:9:10:11:12:13:14:15:16:17:18:19:20:21");
            files.sampled("pve2-node/n1", "1:2:1000:1:2:3:4:5:6:7:8:9:10:11:12");
            await("all lines", () -> daemon.lines().size() == 7);
            String begin = " -s 60 -b " + midnight() + " -O ";
            assertThat(daemon.lines())
                    .containsExactly(
                            "CREATE " + db + "/pve-storage-9.0/n1/local" + begin + columns("total used", GAUGE)
                                    + ARCHIVES,
                            "UPDATE " + db + "/pve-storage-9.0/n1/local 1000:5:4",
                            "CREATE " + db + "/pve-vm-9.0/100" + begin
                                    + columns("maxcpu cpu maxmem mem maxdisk disk", GAUGE) + " "
                                    + columns("netin netout diskread diskwrite", DERIVE) + " "
                                    + columns(
                                            "memhost pressurecpusome pressurecpufull pressureiosome pressureiofull"
                                                    + " pressurememorysome pressurememoryfull",
                                            GAUGE)
                                    + ARCHIVES,
                            "UPDATE " + db + "/pve-vm-9.0/100 1000:1:2:3:4:5:6:7:8:9:10:U:U:U:U:U:U:U",
                            "UPDATE " + db + "/pve-node-9.0/there 1000:1:2:3:4:5:6:7:8:9:10:11:12:13:14:15:16:17:18:19",
                            "CREATE " + db + "/pve-node-9.0/n1" + begin
                                    + columns(
                                            "loadavg maxcpu cpu iowait memtotal memused swaptotal swapused roottotal"
                                                    + " rootused",
                                            GAUGE)
                                    + " " + columns("netin netout", DERIVE) + " "
                                    + columns(
                                            "memavailable arcsize pressurecpusome pressureiosome pressureiofull"
                                                    + " pressurememorysome pressurememoryfull",
                                            GAUGE)
                                    + ARCHIVES,
                            "UPDATE " + db + "/pve-node-9.0/n1 1000:1:2:3:4:5:6:7:8:9:10:11:12:U:U:U:U:U:U:U");
            assertThat(lines).isEmpty();
            assertThat(Files.getPosixFilePermissions(db.resolve("pve-storage-9.0/n1")))
                    .isEqualTo(PosixFilePermissions.fromString("rwxr-x---"));
        }
    }

    @Test
    void whatIsNoSampleIsSaidAndNotSent() throws Exception {
        try (FakeRrdcached daemon = new FakeRrdcached(directory.resolve("socket"), line -> "0 done\n");
                RrdFileWriter files = start(settings())) {
            files.sampled("nonsense/n1", "1000:1");
            files.sampled("pve-node-9.0/../../etc", "1:2:1000:1");
            files.sampled("pve-storage-9.0/n1/s", "1000");
            files.sampled("pve-storage-9.0/n1/s", "1000:1\nFLUSHALL:2");
            files.sampled("pve-storage-9.0/n1/s", "1000:1:2");
            await("the good one", () -> daemon.lines().size() == 2);
            assertThat(daemon.lines().getLast()).endsWith("/pve-storage-9.0/n1/s 1000:1:2");
        }
        assertThat(lines).hasSize(4).startsWith("[status] crit: RRD update error: unknown/wrong key nonsense/n1");
        assertThat(lines.get(3))
                .startsWith("[status] notice: RRD update error " + directory
                        + "/db/pve-storage-9.0/n1/s: expected a timestamp");
    }

    @Test
    void withoutAnyProgramItIsSaidOnce() throws Exception {
        RrdFileWriter.Settings none = new RrdFileWriter.Settings(
                directory.resolve("db"), directory.resolve("socket"), directory + "/no-rrdtool");
        try (RrdFileWriter files = start(none)) {
            files.sampled("pve-storage-9.0/n1/s", "1000:1:2");
            files.sampled("pve-storage-9.0/n1/s", "1001:1:2");
        }
        assertThat(lines)
                .containsExactly("[status] notice: RRD files are not written: rrdcached is not listening at "
                        + directory + "/socket, and " + directory + "/no-rrdtool is not installed");
    }

    @Test
    void aDaemonThatRefusesOrBreaksIsNotTheLastWord() throws Exception {
        require("rrdtool");
        long now = System.currentTimeMillis() / 1000;
        try (FakeRrdcached daemon = new FakeRrdcached(
                        directory.resolve("socket"), line -> line.startsWith("CREATE") ? "-1 no\n" : "what\n");
                RrdFileWriter files = start(settings())) {
            files.sampled("pve-storage-9.0/n1/s", now + ":1:2");
            await("two refusals", () -> daemon.lines().size() == 2);
        }
        String file = directory + "/db/pve-storage-9.0/n1/s";
        assertThat(lines)
                .containsExactly(
                        "[status] notice: RRD create error " + file + ": -1 no",
                        "[status] notice: RRDC update error " + file + ": rrdcached answered: what");
        assertThat(output("rrdtool", "lastupdate", file)).endsWith(now + ": 1 2\n");
    }

    private static void require(String program) throws Exception {
        assumeTrue(
                new ProcessBuilder("sh", "-c", "command -v " + program).start().waitFor() == 0,
                program + " is not installed: install the package " + program);
    }

    private static String output(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    private void assertFile(String file, String type, long time, String values) throws Exception {
        String information = output("rrdtool", "info", file);
        assertThat(information)
                .contains("step = 60\n", "ds[" + type, "minimal_heartbeat = 120\n", "rra[7].cf = \"MAX\"\n")
                .contains("rra[3].rows = 570\n", "rra[3].pdp_per_row = 10080\n", "rra[0].rows = 1440\n");
        assertThat(output("rrdtool", "lastupdate", file)).endsWith(time + ": " + values + "\n");
    }

    @Test
    void rrdtoolAlone() throws Exception {
        require("rrdtool");
        long now = System.currentTimeMillis() / 1000;
        try (RrdFileWriter files = start(settings())) {
            files.sampled("pve-storage-9.0/n1/s", now + ":100:50");
            files.sampled("pve-storage-9.0/n1/s", now + ":100:50");
            files.sampled("pve-storage-9.0/n1/s", (now + 1) + ":100:51:52");
            await("two refusals", () -> lines.size() == 2);
        }
        String file = directory + "/db/pve-storage-9.0/n1/s";
        assertThat(lines.getFirst())
                .startsWith("[status] notice: RRD update error " + file + ": ")
                .contains("illegal attempt to update using time " + now);
        assertThat(lines.getLast()).contains(file).contains("found extra data on update argument: 52");
        assertFile(file, "used].index = 1\n", now, "100 50");
    }

    @Test
    void theRealRrdcached() throws Exception {
        require("rrdcached");
        require("rrdtool");
        long now = System.currentTimeMillis() / 1000;
        Path db = Files.createDirectory(directory.resolve("db"));
        Process daemon = new ProcessBuilder(
                        "rrdcached",
                        "-g",
                        "-l",
                        "unix:" + directory.resolve("socket"),
                        "-p",
                        directory.resolve("pid").toString(),
                        "-b",
                        db.toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("daemon").toFile())
                .start();
        try (RrdFileWriter files = start(settings())) {
            await("rrdcached to listen", () -> Files.exists(directory.resolve("socket")));
            files.sampled("pve2-node/n1", "1:2:" + now + ":1:2:3:4:5:6:7:8:9:10:11:12");
            files.sampled("pve-vm-9.0/100", "1:name:running:0:" + now + ":1:2:3:4:5:6:7:8:9:10:11:12:13:14:15:16:17");
            // This sample is older than what rrdcached has buffered, so it goes into the file directly, as with pmxcfs.
            files.sampled(
                    "pve-vm-9.0/100", "1:name:running:0:" + (now - 1) + ":1:2:3:4:5:6:7:8:9:10:11:12:13:14:15:16:17");
            // rrdcached drops what it flushes while rrdtool has the file locked.
            files.sampled("pve-storage-9.0/n1/next", now + ":100:50");
            await("the next sample's turn", () -> Files.exists(db.resolve("pve-storage-9.0/n1/next")));
            assertThat(lines)
                    .singleElement()
                    .asString()
                    .contains("RRDC update error " + db + "/pve-vm-9.0/100: -1 illegal attempt");
            for (String each : List.of("pve-node-9.0/n1", "pve-vm-9.0/100")) {
                output("rrdtool", "flushcached", "--daemon", "unix:" + directory.resolve("socket"), db + "/" + each);
            }
        } finally {
            daemon.destroy();
            daemon.waitFor();
        }
        assertFile(
                db + "/pve-node-9.0/n1",
                "pressurememoryfull].index = 18\n",
                now,
                "1 2 3 4 5 6 7 8 9 10 11 12 U U U U U U U");
        assertFile(
                db + "/pve-vm-9.0/100",
                "diskwrite].type = \"DERIVE\"\n",
                now,
                "1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17");
    }

    @Test
    void proxmoxVe8GetsItsOwnFilesWhicheverReleaseSendsTheValues() throws Exception {
        require("rrdtool");
        long now = System.currentTimeMillis() / 1000;
        Path db = directory.resolve("db");
        try (RrdFileWriter files = RrdFileWriter.start(settings(), () -> "8.1.3", (_, _, text) -> lines.add(text))) {
            files.sampled("pve2-node/n1", "1:2:" + now + ":1:2:3:4:5:6:7:8:9:10:11:12");
            files.sampled("pve-vm-9.0/100", "1:name:running:0:" + now + ":1:2:3:4:5:6:7:8:9:10:11:12:13:14:15:16:17");
            files.sampled("pve2-storage/n1/s", now + ":100:50");
            await("the last file", () -> Files.exists(db.resolve("pve2-storage/n1/s")));
        }
        assertThat(lines).isEmpty();
        assertThat(db.toFile().list()).containsExactlyInAnyOrder("pve2-node", "pve2-vm", "pve2-storage");
        assertThat(output("rrdtool", "lastupdate", db + "/pve2-node/n1"))
                .endsWith("netout\n\n" + now + ": 1 2 3 4 5 6 7 8 9 10 11 12\n");
        assertThat(output("rrdtool", "lastupdate", db + "/pve2-vm/100"))
                .endsWith("diskwrite\n\n" + now + ": 1 2 3 4 5 6 7 8 9 10\n");
        assertThat(output("rrdtool", "info", db + "/pve2-vm/100"))
                .contains("rra[3].pdp_per_row = 720\n", "rra[9].rows = 70\n");
    }

    @Test
    void aBurstThatArrivesWhileRrdcachedIsDownIsWrittenLaterInOrder() throws Exception {
        Path db = Files.createDirectory(directory.resolve("db"));
        List<String> updates = new ArrayList<>();
        try (RrdFileWriter files =
                start(new RrdFileWriter.Settings(db, directory.resolve("socket"), directory + "/no-rrdtool"))) {
            for (int i = 0; i < 3000; i++) {
                files.sampled("pve-storage-9.0/n1/s" + i % 1500, (1000 + i) + ":1:2");
                updates.add("UPDATE " + db + "/pve-storage-9.0/n1/s" + i % 1500 + ' ' + (1000 + i) + ":1:2");
            }
            await("the complaint", () -> lines.size() == 1);
            try (FakeRrdcached daemon = new FakeRrdcached(directory.resolve("socket"), _ -> "0 done\n")) {
                await("all samples", () -> daemon.lines().contains(updates.getLast()));
                assertThat(daemon.lines())
                        .filteredOn(line -> line.startsWith("UPDATE"))
                        .isEqualTo(updates);
            }
        }
        assertThat(lines).hasSize(1);
    }

    @Test
    void aFullBacklogDropsItsOldestSamplesAndSaysSoOnce() throws InterruptedException {
        SampleBacklog backlog = new SampleBacklog();
        String text = "x".repeat(4000);
        assertThat(IntStream.range(0, 10 * SampleBacklog.MAX_BYTES / 4000)
                        .filter(i -> backlog.add(new SampleBacklog.Entry("" + i, text))))
                .hasSize(1);
        assertThat(Integer.parseInt(Objects.requireNonNull(backlog.take()).name()))
                .isGreaterThan(9 * SampleBacklog.MAX_BYTES / 4000);
    }
}

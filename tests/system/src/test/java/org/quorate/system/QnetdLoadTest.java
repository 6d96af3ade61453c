package org.quorate.system;

import static org.quorate.system.RequiredPrograms.requireProgram;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * One qnetd serves 1000 clusters, and all of them reconnect after it is killed. The test prints the figures of
 * tests/bench/README.md.
 */
@Tag("soak")
class QnetdLoadTest extends InteropTest {
    @ParameterizedTest
    @CsvSource({"QUORATE, req, 16", "QUORATE, off, 16"})
    void measure(NodeImplementation implementation, String tls, int idleSeconds, @TempDir Path work)
            throws IOException {
        requireProgram("corosync-qnetd");
        Path store = work.resolve("store");
        ExternalCommand.of(
                        "cp",
                        "-r",
                        QdeviceCertificateFixture.by(NodeImplementation.REAL)
                                .server()
                                .toString(),
                        store.toString())
                .output();
        ExternalCommand.of(
                        "certutil",
                        "-S",
                        "-d",
                        store.toString(),
                        "-z",
                        store + "/noise.txt",
                        "-c",
                        "QNet CA",
                        "-n",
                        "crowd",
                        "-s",
                        "CN=crowd",
                        "-t",
                        "u,u,u",
                        "-8",
                        IntStream.range(0, DeviceCrowd.CLUSTERS)
                                .mapToObj(cluster -> "c" + cluster)
                                .collect(Collectors.joining(",")))
                .output();
        // corosync-qnetd's backlog of 10 and the usual limit of open files are too low for this many clients.
        List<String> command = new ArrayList<>(List.of("sh", "-c", "ulimit -n $(ulimit -Hn) && exec \"$@\"", "-"));
        command.addAll(QdeviceTestProcess.command(
                implementation,
                "qnetd -f -s " + tls + " -S listen_backlog=4096,nss_db_dir="
                        + QdeviceCertificateFixture.by(NodeImplementation.REAL).server()));
        // Only TLS gains from the optimizing compiler.
        List<String> compiler = tls.equals("off") ? List.of("-XX:TieredStopAtLevel=1") : List.of();
        File said = work.resolve("said").toFile();
        try (BridgedTestNetwork network = BridgedTestNetwork.withLinks(1)) {
            TestNetworkNamespace machine = network.addNamespace(QnetdTestProcess.MACHINE);
            QnetdTestProcess server = new QnetdTestProcess(machine, work, command);
            Process crowd = new ProcessBuilder(
                            machine.inside(JavaCommand.of(compiler, DeviceCrowd.class.getName(), store.toString())))
                    .redirectOutput(said)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            try {
                Deadline.seconds(300).await("all to have the vote", () -> said.length() > 0);
                server.end();
                long before = said.length();
                long start = System.nanoTime();
                server = new QnetdTestProcess(machine, work, command);
                Deadline.seconds(300).await("all to have it again", () -> said.length() > before);
                double seconds = (System.nanoTime() - start) / 1e9;
                double busy = server.usage().cpuSeconds();
                Deadline.seconds(idleSeconds).elapse();
                note(
                        "%s, TLS %s: all vote %.1f s after a restart, for %.1f s of CPU time; then %.2f s in %d s; %.0f MiB"
                                .formatted(
                                        implementation,
                                        tls,
                                        seconds,
                                        busy,
                                        server.usage().cpuSeconds() - busy,
                                        idleSeconds,
                                        server.usage().residentMebibytes()));
            } finally {
                crowd.destroyForcibly();
                server.end();
            }
        }
    }
}

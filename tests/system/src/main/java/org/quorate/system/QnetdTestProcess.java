package org.quorate.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A corosync-qnetd process of either implementation, on a separate machine that is not a cluster member. */
public final class QnetdTestProcess {
    /** The number of the default qnetd machine. No node has this number. */
    static final int MACHINE = 100;

    static final String ADDRESS = TestNetworkNamespace.address(MACHINE, 0);

    private final Path output;
    private final Process process;

    QnetdTestProcess(TestNetworkNamespace machine, Path directory, List<String> command) {
        try {
            Files.createDirectories(directory);
            output = directory.resolve("stdout");

            process = new ProcessBuilder(
                            ExternalCommand.asService(machine.inside(QdeviceTestProcess.withPrivateRun(command))))
                    .redirectInput(Path.of("/dev/null").toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        Deadline.seconds(60).await("corosync-qnetd to listen", () -> isListening(machine), this::output);
    }

    private static boolean isListening(TestNetworkNamespace machine) {
        return machine.command("ss", "-Htln", "sport", "=", ":5403").output().contains(":5403");
    }

    /** Returns the output of the process. */
    public String output() {
        try {
            return Files.readString(output);
        } catch (IOException e) {
            return e.toString();
        }
    }

    ProcessUsage usage() {
        return new ProcessUsage(process.pid());
    }

    void end() {
        process.destroyForcibly().onExit().join();
    }
}

package org.quorate.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A corosync-qnetd process of either implementation, on a separate machine that is not a cluster member. */
public final class Qnetd {
    /** The number of the default qnetd machine. No node has this number. */
    static final int MACHINE = 100;

    static final String ADDRESS = Namespace.address(MACHINE, 0);

    private final Path output;
    private final Process process;

    Qnetd(Namespace machine, Path directory, List<String> command) {
        try {
            Files.createDirectories(directory);
            output = directory.resolve("stdout");

            process = new ProcessBuilder(Command.asService(machine.inside(Qdevice.apart(command))))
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

    private static boolean isListening(Namespace machine) {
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

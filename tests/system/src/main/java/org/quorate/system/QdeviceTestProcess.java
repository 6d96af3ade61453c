package org.quorate.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A corosync-qdevice process on a test node. Both the QDevice and the node can be either implementation. */
public final class QdeviceTestProcess {

    private final ClusterNode node;
    private final Process process;

    QdeviceTestProcess(ClusterNode node, List<String> command) {
        this.node = node;
        try {
            process = new ProcessBuilder(ExternalCommand.asService(node.asLocalClient(withPrivateRun(command))))
                    .redirectInput(Path.of("/dev/null").toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(output().toFile()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    }

    /**
     * Returns the command for the given implementation.
     *
     * @param line the command line of a QDevice or qnetd program, without the prefix {@code corosync-}
     */
    static List<String> command(NodeImplementation implementation, String line) {
        return implementation == NodeImplementation.REAL
                ? List.of(("corosync-" + line).split(" "))
                : JavaCommand.quorate(line.split(" "));
    }

    /** Wraps a command so that it has a private /run. */
    static List<String> withPrivateRun(List<String> command) {
        return Stream.concat(
                        Stream.of("unshare", "-m", "sh", "-c", "mount -t tmpfs run /run && exec \"$@\"", "-"),
                        command.stream())
                .toList();
    }

    /** Returns the status that the given implementation of corosync-qdevice-tool prints. */
    String status(NodeImplementation implementation) {
        return new ExternalCommand(Stream.concat(
                                Stream.of("nsenter", "-m", "-t", Long.toString(process.pid())),
                                command(implementation, "qdevice-tool -s").stream())
                        .toList())
                .output();
    }

    private Path output() {
        return node.directory().resolve("qdevice.log");
    }

    /** Returns whether the node counts the QDevice's vote. */
    public boolean votes() {
        return node.run("corosync-quorumtool", "-s").stdout().matches("(?s).* A,V,N?MW .*Qdevice.*");
    }

    /** Returns the output of the process. */
    public String log() {
        try {
            return Files.readString(output());
        } catch (IOException e) {
            return e.toString();
        }
    }

    public boolean isRunning() {
        return process.isAlive();
    }

    /** Kills the process with SIGKILL. */
    public void kill() {
        process.destroyForcibly();
        process.onExit().join();
    }

    /** Stops the process with SIGTERM, as stopping its service does. */
    public void stop() {
        process.destroy();
        process.onExit().join();
    }

    public void pause() {
        signal("STOP");
    }

    public void resume() {
        signal("CONT");
    }

    private void signal(String name) {
        ExternalCommand.of("kill", "-" + name, Long.toString(process.pid())).output();
    }
}

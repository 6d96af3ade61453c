package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A running guest that takes shell commands on its second serial port, one on each line. It prints
 * {@code exit status: N} when it has booted, and after each command.
 */
final class QemuGuest {
    private static final Pattern REPLY = Pattern.compile("\\G(.*?)exit status: (\\d+)\n", Pattern.DOTALL);
    private static final int COMMAND_SECONDS = 90;

    private final Path console;
    private final Path shellOutput;
    private final ClientProcess qemu;
    private int commandsSent;

    /** Starts to boot the guest. Its output goes to files in the directory, which must exist. */
    QemuGuest(GuestImage image, Path directory, String kernelParameters, List<String> devices) throws IOException {
        this(image, directory, kernelParameters, devices, UnaryOperator.identity());
    }

    /** Starts to boot the guest with a command that {@code placement} has changed, for example to enter a network namespace. */
    QemuGuest(
            GuestImage image,
            Path directory,
            String kernelParameters,
            List<String> devices,
            UnaryOperator<List<String>> placement)
            throws IOException {
        console = Files.createFile(directory.resolve("console"));
        shellOutput = directory.resolve("shell");
        List<String> options = new ArrayList<>(List.of("-serial", "file:" + console, "-serial", "stdio"));
        options.addAll(devices);
        qemu = ClientProcess.start(new ProcessBuilder(
                        ExternalCommand.asService(placement.apply(image.bootCommand(kernelParameters, options))))
                .redirectErrorStream(true)
                .redirectOutput(shellOutput.toFile()));
    }

    /** Runs a line with {@code sh -e}, and returns what it has printed. Fails unless the exit status is 0. */
    String output(String line) {
        // The serial port drops what arrives before the guest has opened it.
        awaitReply("the boot");
        try {
            Writer input = qemu.process().outputWriter();
            input.write(line + "\n");
            input.flush();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot send " + line, e);
        }
        commandsSent++;
        MatchResult reply = awaitReply(line);
        assertThat(reply.group(2))
                .as("the exit status of %s%n%s", line, reply.group(1))
                .isEqualTo("0");
        return reply.group(1).strip();
    }

    /** Repeats a line until it succeeds. */
    void await(String line) {
        output("until { " + line + "; } >/dev/null 2>&1; do sleep 1; done");
    }

    /**
     * Runs a line that ends a background program, and waits until the program is gone. Both are one command, because the guest's shell
     * inherits such programs, and BusyBox's {@code read} drops the first part of a line if a child exits while the line arrives.
     */
    void stop(String program, String line) {
        output(line + "; while pidof " + program + " >/dev/null; do sleep 1; done");
    }

    /** Kills qemu, so that the guest loses its page cache and closes no connection. */
    void powerOff() {
        qemu.close();
    }

    /** Returns false once the guest has been reset or switched off. */
    boolean runs() {
        return qemu.isAlive();
    }

    String console() {
        return read(console);
    }

    private MatchResult awaitReply(String what) {
        Deadline.seconds(COMMAND_SECONDS)
                .await(what, () -> replies().size() > commandsSent || !qemu.isAlive(), () -> read(shellOutput));
        assertThat(qemu.isAlive())
                .as("qemu runs after %s%n%s", what, read(shellOutput))
                .isTrue();
        return replies().get(commandsSent);
    }

    private List<MatchResult> replies() {
        return REPLY.matcher(read(shellOutput)).results().toList();
    }

    private static String read(Path file) {
        try {
            // The file can end within a character, which Files.readString refuses.
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

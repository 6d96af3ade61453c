package org.quorate.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs a program of Debian's package fence-agents for one device. The parameters go through standard input, where ps cannot see them. */
public final class FenceAgent {
    /** The directory of the agents. */
    public static final Path DIRECTORY = Path.of("/usr/sbin");

    /** How long one action may take. The agents give up by themselves after 20 s unless their parameters say otherwise. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final int STATUS_OFF = 2;
    private static final int MAX_ERROR_CHARACTERS = 300;

    private final Path program;
    private final Map<String, String> parameters;

    /**
     * Describes the device.
     *
     * @param parameters names and values without control characters, and without {@code action}
     */
    public FenceAgent(Path program, Map<String, String> parameters) {
        this.program = program;
        this.parameters = parameters;
    }

    /**
     * Returns why the agent cannot prove that a node is off and what to use instead, or nothing if it can. No device is contacted.
     *
     * @throws IOException if the agent is missing or does not end
     */
    public static Optional<String> objectionTo(Path program) throws IOException {
        String name = String.valueOf(program.getFileName());
        Optional<String> reason = FenceAgentSuitability.objectionToName(name);
        if (reason.isEmpty()) {
            byte[] metadata = new FenceAgent(program, Map.of()).run("metadata").output();
            reason = FenceAgentSuitability.objectionToMetadata(new String(metadata, UTF_8));
        }
        return reason.map(text -> name + " cannot prove that a node is off, because " + text
                + "; use an agent for the node's BMC, power outlet or hypervisor");
    }

    /**
     * Asks the device whether the node has power, and switches nothing.
     *
     * @throws IOException if the device does not say
     */
    public boolean isOn() throws IOException {
        Subprocess.ProcessResult result = run("status");
        if (result.status() != 0 && result.status() != STATUS_OFF) {
            throw failure("status", result);
        }
        // Python's option parser also exits with 2.
        if (result.status() == STATUS_OFF && !new String(result.output(), UTF_8).contains("OFF")) {
            throw failure("status", result);
        }
        return result.status() == 0;
    }

    /**
     * Switches the node off. A reboot would prove nothing, because nobody sees the node without power.
     *
     * @throws IOException unless the device has afterwards said that the node is off
     */
    public void switchOff() throws IOException {
        Subprocess.ProcessResult result = run("off");
        if (result.status() != 0) {
            throw failure("off", result);
        }
        if (isOn()) {
            throw new IOException(program.getFileName() + " reports that the node is still on");
        }
    }

    private Subprocess.ProcessResult run(String action) throws IOException {
        if (!Files.isExecutable(program)) {
            throw new IOException(program + " does not exist; install the package fence-agents on all nodes");
        }
        StringBuilder input = new StringBuilder();
        parameters.forEach(
                (name, value) -> input.append(name).append('=').append(value).append('\n'));
        input.append("action=").append(action).append('\n');
        ProcessBuilder builder = Subprocess.builder(List.of(program.toString()));
        // Debian's agents would begin each error with a warning about a deprecated module.
        builder.environment().put("PYTHONWARNINGS", "ignore");
        return Subprocess.run(builder, input.toString().getBytes(UTF_8), TIMEOUT);
    }

    private IOException failure(String action, Subprocess.ProcessResult result) {
        String text = result.errors() + " " + new String(result.output(), UTF_8);
        // A verbose agent prints its command line.
        for (Map.Entry<String, String> parameter : parameters.entrySet()) {
            if (isSecret(parameter.getKey()) && !parameter.getValue().isEmpty()) {
                text = text.replace(parameter.getValue(), "***");
            }
        }
        text = text.replaceAll("\\s+", " ").strip();
        return new IOException(program.getFileName() + " failed for the action '" + action + "' with status "
                + result.status() + ": " + text.substring(Math.max(0, text.length() - MAX_ERROR_CHARACTERS)));
    }

    /** Returns whether the value of a parameter must not be shown. */
    public static boolean isSecret(String parameter) {
        return parameter.matches("(?i).*(passw|secret|token|key|community|_kg).*");
    }
}

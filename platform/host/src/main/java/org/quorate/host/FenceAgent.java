package org.quorate.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs a program of Debian's package fence-agents for one device. The parameters go through standard input, where ps cannot see them. */
public final class FenceAgent {
    /** The directory of the agents. */
    public static final Path DIRECTORY = Path.of("/usr/sbin");

    /** How long one action may take. The agents give up by themselves after 20 s unless their parameters say otherwise. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** What an agent needs besides its wait for the power to go off. */
    private static final Duration LOGIN_TIME = Duration.ofMinutes(1);

    private static final String AZURE = "fence_azure_arm";
    private static final String AZURE_POWER_TIMEOUT = "150";

    /**
     * fence_virsh types {@code virsh domstate PLUG} into a shell on the hypervisor, and takes anything unexpected for "off", also a refusal
     * of that shell. So this addition to the plug makes it say "on" if the domain has lost its memory. A domain is "shut off" too if it is
     * saved, or has migrated, or has failed to arrive. The quotes keep a wrapped echo of the command from passing for the answer.
     */
    private static final String ON_IF_DESTROYED =
            " --reason | grep -qE '^shut off .(shutdown|destroyed|crashed)' && echo run''ning";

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
        this.parameters = new LinkedHashMap<>(parameters);
        // With this parameter, even if it is 0, the agent says "off" once the network is cut. Without it, it waits for
        // the power.
        this.parameters.keySet().removeIf(key -> name().equals(AZURE) && key.matches("network[-_]fencing"));
    }

    private String name() {
        return String.valueOf(program.getFileName());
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
     * @throws IOException if the device does not say, or if its "off" may mean that a VM is suspended
     */
    public boolean isOn() throws IOException {
        boolean isOn = reportsOn();
        if (!isOn) {
            requireNotSuspended();
        }
        return isOn;
    }

    private void requireNotSuspended() throws IOException {
        if (!FenceAgentSuitability.isRightAboutOff(name()) && !(name().equals("fence_virsh") && isDomainDestroyed())) {
            throw new IOException(
                    name() + " reports the machine as off, but may say the same of a suspended one, which can continue;"
                            + " power the machine off, discard any saved state, and run 'ha-manager confirm-off'");
        }
    }

    private boolean isDomainDestroyed() throws IOException {
        String plug = parameters.getOrDefault("plug", parameters.getOrDefault("port", ""));
        Map<String, String> inverted = new LinkedHashMap<>(parameters);
        inverted.remove("port");
        inverted.put("plug", plug.replace("\"", "") + ON_IF_DESTROYED);
        // Of several domains, one that is "on" would speak for all.
        return plug.matches("\"?[\\w.+-]+\"?") && new FenceAgent(program, inverted).reportsOn();
    }

    private boolean reportsOn() throws IOException {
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
        // A site's own script does not say whether it has found the machine running.
        boolean wasOn =
                !FenceAgentSuitability.isRightAboutOff(name()) && run("status").status() == 0;
        Subprocess.ProcessResult result = run("off");
        if (result.status() != 0) {
            throw failure("off", result);
        }
        if (reportsOn()) {
            throw new IOException(name() + " reports that the node is still on");
        }
        // An agent that finds a VM suspended does nothing, and prints "Already OFF". It must have cut the power itself.
        String output = new String(result.output(), UTF_8);
        if (!output.contains("Success: Powered OFF") && (!wasOn || output.contains("Already OFF"))) {
            requireNotSuspended();
        }
    }

    /** Returns how long the action {@code off} may take, which is longer than the agent's own wait for the power. */
    public Duration offTimeout() {
        String seconds = parameters.getOrDefault("power_timeout", name().equals(AZURE) ? AZURE_POWER_TIMEOUT : "");
        Duration needed = seconds.matches("\\d{1,3}") ? LOGIN_TIME.plusSeconds(Long.parseLong(seconds)) : TIMEOUT;
        return needed.compareTo(TIMEOUT) > 0 ? needed : TIMEOUT;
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
        return Subprocess.run(builder, input.toString().getBytes(UTF_8), action.equals("off") ? offTimeout() : TIMEOUT);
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

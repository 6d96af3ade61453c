package org.quorate.management.rolling.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the operator has asked for.
 *
 * @param nodes the nodes in the order of their turns; in a request, none stands for all
 * @param command a program and its arguments; without one and without a reboot, the daemons are restarted
 * @param before a shell command, or empty, as is {@code after}
 * @param stopsGuests whether a reboot may shut down guests that HA does not manage
 * @param ignoresPreflight whether services move without a forecast that they can start
 * @param timeoutSeconds the time that each step may take, from 60 to 86,400
 */
public record RollingPlan(
        List<String> nodes,
        List<String> command,
        boolean reboots,
        String before,
        String after,
        boolean stopsGuests,
        boolean ignoresPreflight,
        int timeoutSeconds) {
    private static final int MIN_TIMEOUT_SECONDS = 60;
    private static final int MAX_TIMEOUT_SECONDS = 86_400;
    private static final int MAX_COMMAND_CHARACTERS = 8192;

    /** Throws an {@link IllegalArgumentException} with a message for the operator if a value is out of range. */
    public RollingPlan {
        nodes = List.copyOf(nodes);
        command = List.copyOf(command);
        if (timeoutSeconds < MIN_TIMEOUT_SECONDS || timeoutSeconds > MAX_TIMEOUT_SECONDS) {
            throw new IllegalArgumentException(
                    "--timeout must be between " + MIN_TIMEOUT_SECONDS + " and " + MAX_TIMEOUT_SECONDS + " seconds");
        }
        if (Set.copyOf(nodes).size() < nodes.size()) {
            throw new IllegalArgumentException("--nodes names a node twice");
        }
        requireStorable(String.join(" ", command) + before + after);
    }

    static void requireStorable(String text) {
        if (text.length() > MAX_COMMAND_CHARACTERS || !UTF_8.newEncoder().canEncode(text)) {
            throw new IllegalArgumentException("the command and the hooks must be UTF-8 text of at most "
                    + MAX_COMMAND_CHARACTERS + " characters together; put them into a script on every node");
        }
    }

    public RollingPlan withNodes(List<String> others) {
        return new RollingPlan(others, command, reboots, before, after, stopsGuests, ignoresPreflight, timeoutSeconds);
    }

    /** Returns whether only the cluster daemons go down, which neither guests nor storage depend on. */
    public boolean onlyRestarts() {
        return command.isEmpty() && !reboots;
    }

    /** Returns the subcommand: {@code restart}, {@code reboot} or {@code run}. */
    public String action() {
        return !command.isEmpty() ? "run" : reboots ? "reboot" : "restart";
    }

    /** Returns the steps of each node. After a command, only a node with replaced daemons takes the restart. */
    public List<RollingStep> steps() {
        return Stream.of(RollingStep.values())
                .filter(step -> switch (step) {
                    case BEFORE -> !before.isEmpty();
                    case COMMAND -> !command.isEmpty();
                    case RESTART -> !reboots;
                    case REBOOT -> reboots;
                    case AFTER -> !after.isEmpty();
                    case CHECK, DRAIN, VERIFY, RETURN -> true;
                })
                .toList();
    }
}

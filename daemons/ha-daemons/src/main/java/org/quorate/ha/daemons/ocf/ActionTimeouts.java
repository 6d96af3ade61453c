package org.quorate.ha.daemons.ocf;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.ha.config.ServiceOptions;
import org.quorate.host.AgentAction;

/** How long the actions of a resource agent may take. Each time is a whole number of seconds, and at least one. */
record ActionTimeouts(Duration start, Duration stop, Duration monitor) {
    /** The times for actions about which the metadata says nothing. The script {@code ocf-agent} has the same. */
    static final ActionTimeouts FALLBACK =
            new ActionTimeouts(Duration.ofMinutes(10), Duration.ofSeconds(60), Duration.ofSeconds(20));

    private static final Pattern TIME = Pattern.compile("0*([1-9]\\d{0,7}) *(ms|msec|s|sec|m|min|h|hr|d|)");

    /**
     * Reads the output of the action {@code meta-data}.
     *
     * @throws IOException if it lists no action, or if one of the three has a timeout that is not a time
     */
    static ActionTimeouts parse(String metadata) throws IOException {
        List<AgentAction> actions = AgentAction.listedIn(metadata);
        if (actions.isEmpty()) {
            throw new IOException("it lists no actions");
        }
        return new ActionTimeouts(
                longest(actions, "start").orElse(FALLBACK.start),
                longest(actions, "stop").orElse(FALLBACK.stop),
                longest(actions, "monitor").orElse(FALLBACK.monitor));
    }

    /** An agent can list a monitor for each role and depth. */
    private static Optional<Duration> longest(List<AgentAction> actions, String name) throws IOException {
        List<Duration> times = new ArrayList<>();
        for (AgentAction action : actions) {
            String timeout = action.attribute("timeout");
            if (action.name().equals(name) && !timeout.isEmpty()) {
                times.add(time(name, timeout));
            }
        }
        return times.stream().max(Duration::compareTo);
    }

    private static Duration time(String action, String text) throws IOException {
        Matcher time = TIME.matcher(text);
        if (!time.matches()) {
            throw new IOException("the timeout '" + text + "' of " + action + " is not a time such as 90s or 2m");
        }
        long number = Long.parseLong(time.group(1));
        return switch (time.group(2)) {
            case "ms", "msec" -> Duration.ofSeconds(Math.ceilDiv(number, 1000));
            case "m", "min" -> Duration.ofMinutes(number);
            case "h", "hr" -> Duration.ofHours(number);
            case "d" -> Duration.ofDays(number);
            default -> Duration.ofSeconds(number);
        };
    }

    /** Returns these times, with those in their place that the operator has set. */
    ActionTimeouts overriddenBy(ServiceOptions.AgentTimeouts set) {
        return new ActionTimeouts(
                or(set.startSeconds(), start), or(set.stopSeconds(), stop), or(set.monitorSeconds(), monitor));
    }

    /** A probe that times out makes the resource count as running, so a strict limit for the monitor does not apply to it. */
    Duration probe() {
        return monitor.compareTo(FALLBACK.monitor) > 0 ? monitor : FALLBACK.monitor;
    }

    private static Duration or(OptionalInt seconds, Duration advised) {
        return seconds.isPresent() ? Duration.ofSeconds(seconds.getAsInt()) : advised;
    }
}

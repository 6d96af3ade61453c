package org.quorate.ha.config;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;

/**
 * The line {@code startup: order=N,up=SECONDS,down=SECONDS} of a guest's configuration.
 *
 * @param order lower numbers start first, and guests without one last
 * @param upSeconds how long the next guests wait after the start of this one
 * @param downSeconds after this time a stop for a shutdown is forced
 */
public record GuestStartup(int order, int upSeconds, OptionalInt downSeconds) {
    /** With many orders, an equal share of a shutdown would kill guests that stop when they are asked. */
    public static final long LEAST_STOP_MILLIS = 15_000;

    /** How long a forced stop may take. A guest with a lock refuses even that, and must not hold the next order up. */
    public static final long FORCE_MILLIS = 5000;

    private static final int LAST = Integer.MAX_VALUE;

    /** Reads a guest's file. A part that is malformed counts as missing, and the sections of snapshots do not count. */
    public static GuestStartup parse(String configuration) {
        Map<String, Integer> parts = new HashMap<>();
        configuration
                .lines()
                .takeWhile(line -> !line.startsWith("["))
                .filter(line -> line.startsWith("startup:"))
                .flatMap(line -> PropertyValues.list(line.substring("startup:".length())).stream())
                .filter(part -> part.matches("([a-z]+=)?[0-9]{1,9}"))
                .map(part -> (part.contains("=") ? part : "order=" + part).split("=", 2))
                .forEach(pair -> parts.put(pair[0], Integer.valueOf(pair[1])));
        Integer down = parts.get("down");
        return new GuestStartup(
                parts.getOrDefault("order", LAST),
                parts.getOrDefault("up", 0),
                down == null ? OptionalInt.empty() : OptionalInt.of(down));
    }

    /**
     * Returns the seconds after which the stop of this guest is forced. It gets its order's share of the time, so that a guest which
     * ignores the request does not leave those behind it unasked.
     *
     * @param usualSeconds the limit without {@code down}
     * @param orders how many orders have yet to stop, this one included
     */
    public int stopSeconds(int usualSeconds, long millisLeft, long orders) {
        long share = Math.max(millisLeft / orders, Math.min(millisLeft, LEAST_STOP_MILLIS));
        return Math.clamp(share / 1000, 0, downSeconds.orElse(usualSeconds));
    }

    /** Returns whether other guests can have to wait for the start of this one. */
    public boolean hasOrder() {
        return order != LAST;
    }
}

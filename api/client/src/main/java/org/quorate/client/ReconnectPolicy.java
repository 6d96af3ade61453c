package org.quorate.client;

import java.time.Duration;

/**
 * Defines how to reconnect when the connection to the node is lost, for example because its daemon is restarted.
 *
 * @param first the delay before the first attempt, which is doubled for each further attempt; must be positive
 * @param longest the maximum delay between attempts; must be at least {@code first}
 * @param patience how long to keep trying; zero disables reconnecting
 */
public record ReconnectPolicy(Duration first, Duration longest, Duration patience) {
    /** Retries forever, with a delay that grows from 100 ms to 2 s. */
    public static final ReconnectPolicy FOREVER =
            new ReconnectPolicy(Duration.ofMillis(100), Duration.ofSeconds(2), Duration.ofSeconds(Long.MAX_VALUE));

    /** Never reconnects. */
    public static final ReconnectPolicy NEVER =
            new ReconnectPolicy(Duration.ofMillis(100), Duration.ofMillis(100), Duration.ZERO);

    /**
     * Validates the durations.
     *
     * @throws IllegalArgumentException if {@code first} is not positive, {@code longest} is shorter than {@code first},
     *     or {@code patience} is negative
     */
    public ReconnectPolicy {
        if (!first.isPositive() || longest.compareTo(first) < 0 || patience.isNegative()) {
            throw new IllegalArgumentException(
                    "a reconnect policy needs 0 < first <= longest and patience >= 0, but got first " + first
                            + ", longest " + longest + ", patience " + patience);
        }
    }

    /** Returns the delay that follows the given one: twice as long, but at most {@link #longest}. */
    public Duration after(Duration wait) {
        Duration doubled = wait.multipliedBy(2);
        return doubled.compareTo(longest) > 0 ? longest : doubled;
    }
}

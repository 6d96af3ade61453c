package org.quorate.ha.daemons;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.quorate.ha.config.GuestStartup;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.ResourceDriver;
import org.quorate.ha.spi.Workers;
import org.quorate.ha.status.JobResult;

/**
 * Stops guests within a limited time, in the reverse of their {@code startup} orders. All guests of an order are asked at once, and are
 * forced when the order's share of the time has run out. What an order leaves of its share goes to the later ones.
 */
final class GuestShutdown {
    /** What pve-guests gives a guest without {@code down}. */
    private static final int USUAL_SECONDS = 180;

    /** A backup that is being cancelled still has its lock for a moment. */
    private static final long RETRY_MILLIS = 2000;

    private record Stop(long beganMillis, Supplier<OptionalInt> result) {}

    private final HaEnvironment env;
    private final ResourceDriver driver;
    private final Workers workers;
    private final Map<String, GuestStartup> left;
    private final Map<String, Stop> stops = new HashMap<>();
    private int order = -1;
    private long turnBeganMillis;

    GuestShutdown(HaEnvironment env, ResourceDriver driver, Workers workers, Map<String, GuestStartup> guests) {
        this.env = env;
        this.driver = driver;
        this.workers = workers;
        left = new HashMap<>(guests);
    }

    /** Does what is due, and returns whether each guest has stopped or has had its time. The end may come closer from call to call. */
    boolean advance(long endMillis) {
        long now = env.clock().monotonicMillis();
        for (Set<String> running = driver.running(left.keySet());
                !running.isEmpty();
                running = driver.running(left.keySet())) {
            SortedSet<Integer> orders = new TreeSet<>(
                    running.stream().map(sid -> startupOf(sid).order()).toList());
            if (orders.last() != order) {
                order = orders.last();
                turnBeganMillis = now;
            }
            long millis = endMillis - turnBeganMillis - GuestStartup.FORCE_MILLIS;
            // If no time is left for another turn, the order matters less than that each guest is asked.
            boolean isLastTurn = millis < 2 * GuestStartup.LEAST_STOP_MILLIS;
            List<String> turn = running.stream()
                    .filter(sid -> isLastTurn || startupOf(sid).order() == order)
                    .toList();
            boolean isAwaited = false;
            for (String sid : turn) {
                long forcedAt = turnBeganMillis
                        + 1000L * startupOf(sid).stopSeconds(USUAL_SECONDS, millis, isLastTurn ? 1 : orders.size());
                stop(sid, (int) Math.max(0, Math.ceilDiv(forcedAt - now, 1000)), now);
                isAwaited |= now < forcedAt + GuestStartup.FORCE_MILLIS;
            }
            if (isAwaited) {
                return false;
            }
            turn.forEach(left::remove);
        }
        return true;
    }

    private GuestStartup startupOf(String sid) {
        return Objects.requireNonNull(left.get(sid));
    }

    /** Proxmox VE forces a VM at the timeout by itself, but only gives a container up. A timeout of 0 forces both. */
    private void stop(String sid, int seconds, long now) {
        Stop last = stops.get(sid);
        if (last == null || (last.result().get().isPresent() && now - last.beganMillis() >= RETRY_MILLIS)) {
            env.log().info("stopping " + sid + (seconds == 0 ? " by force" : " within " + seconds + " s"));
            stops.put(sid, new Stop(now, workers.begin(() -> {
                driver.stop(sid, OptionalInt.of(seconds));
                return JobResult.SUCCESS;
            })));
        }
    }
}

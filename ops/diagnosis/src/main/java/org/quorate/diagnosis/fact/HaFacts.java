package org.quorate.diagnosis.fact;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.history.HaHistoryEntry;
import org.quorate.ha.spi.HaEvent;

/**
 * What a node knows about high availability.
 *
 * @param state the HA files in this node's /etc/pve; {@code null} if no service is configured or the mount cannot be read
 * @param watchdogProblem why this node cannot use a watchdog; empty if it can, without a state, and in a local cluster
 * @param events the most recent events of this node's HA daemons, oldest first
 * @param devices {@code null} without a state, and in an old report archive
 * @param local {@code null} without a state, in a local cluster, and in an old report archive
 */
public record HaFacts(
        @Nullable HaClusterState state,
        String watchdogProblem,
        List<Event> events,
        @Nullable HaDeviceFacts devices,
        @Nullable HaLocalFacts local) {
    /** Creates facts that say nothing about devices and processes. */
    public HaFacts(@Nullable HaClusterState state, String watchdogProblem, List<Event> events) {
        this(state, watchdogProblem, events, null, null);
    }

    /**
     * An event of the HA daemons.
     *
     * @param atMs the time by that node's clock, in ms since the epoch
     * @param kind the stable name of the event's type; a later release may use further names
     * @param level {@code info}, {@code warning} or {@code error}
     * @param service the id of the service concerned; empty if there is none, and in an old report archive
     * @param node the node concerned, and for a move the target; empty for an event of the guard, and in an old report archive
     */
    public record Event(long atMs, String kind, String level, String text, String service, String node) {
        /** The watchdog has reset the node, or probably has. The event has the time of the next start. */
        public static final String RESET = HaHistoryEntry.RESET;
        /** The node went down with an armed watchdog, and nothing shows why. The event has the time of the next start. */
        public static final String UNEXPLAINED_STOP = HaHistoryEntry.UNEXPLAINED_STOP;
        /** The guard has lost its lease, and begins to contain the services. */
        public static final String LEASE_LOST = HaHistoryEntry.LEASE_LOST;
        /** The guard lets the services run again. */
        public static final String RESUMED = HaHistoryEntry.RESUMED;

        /** The master has learned that a service runs, or its node has finished a restart. */
        public static final String SERVICE_STARTED = HaHistoryEntry.kindOf(HaEvent.Kind.SERVICE_STARTED);

        /** The master has begun to move a service. */
        public static final String SERVICE_MOVING = HaHistoryEntry.kindOf(HaEvent.Kind.SERVICE_MOVING);

        /** The master has given a service of a fenced node to another node. */
        public static final String SERVICE_RECOVERED = HaHistoryEntry.kindOf(HaEvent.Kind.SERVICE_RECOVERED);

        /** The master has put a service into the error state. */
        public static final String SERVICE_FAILED = HaHistoryEntry.kindOf(HaEvent.Kind.SERVICE_FAILED);

        /** A unit, address or OCF resource has failed, and is restarted on its node. */
        public static final String SERVICE_UNHEALTHY = HaHistoryEntry.kindOf(HaEvent.Kind.SERVICE_UNHEALTHY);

        /** The node has used up its restarts. For a guest, the error is in the {@link #ACTION_FAILED} before it. */
        public static final String SERVICE_GIVEN_UP = HaHistoryEntry.kindOf(HaEvent.Kind.SERVICE_GIVEN_UP);

        /** An operator has cleared the failures of a service on all nodes. */
        public static final String SERVICE_CLEANED_UP = HaHistoryEntry.kindOf(HaEvent.Kind.SERVICE_CLEANED_UP);

        /** A node that had given the service up has followed a cleanup. */
        public static final String NODE_CLEANED_UP = HaHistoryEntry.kindOf(HaEvent.Kind.NODE_CLEANED_UP);

        /** A stop, a move or the start of a guest has failed. The text is the driver's error. */
        public static final String ACTION_FAILED = HaHistoryEntry.kindOf(HaEvent.Kind.ACTION_FAILED);

        /** A daemon has ended during a start or a stop. No daemon records this; the doctor derives it. */
        public static final String ACTION_INTERRUPTED = "action-interrupted";

        /** A fence device has failed. The text has the agent's error. */
        public static final String FENCE_DEVICE_FAILED = HaHistoryEntry.kindOf(HaEvent.Kind.FENCE_DEVICE_FAILED);

        /** A node has entered or left maintenance. */
        public static final String MAINTENANCE = HaHistoryEntry.kindOf(HaEvent.Kind.MAINTENANCE);

        private static final List<String> OF_ALL_SERVICES = Stream.of(
                        HaEvent.Kind.BECAME_MASTER,
                        HaEvent.Kind.MAINTENANCE,
                        HaEvent.Kind.DISARM,
                        HaEvent.Kind.FENCE_REQUESTED,
                        HaEvent.Kind.FENCE_WITHDRAWN,
                        HaEvent.Kind.WATCHDOG_RELEASED,
                        HaEvent.Kind.LEASE)
                .map(HaHistoryEntry::kindOf)
                .toList();

        /** Creates an event that names neither a service nor a node. */
        public Event(long atMs, String kind, String level, String text) {
            this(atMs, kind, level, text, "", "");
        }

        /** Returns whether services may have to start, stop or move after this event, although it names none. */
        public boolean changesAllServices() {
            return OF_ALL_SERVICES.contains(kind);
        }

        /** Returns whether the event is less than ten minutes old at this time of its node's clock. */
        public boolean isFreshAt(long nowMs) {
            return Math.abs(nowMs - atMs) < Duration.ofMinutes(10).toMillis();
        }

        /** Returns whether this is a failure of the service on the node. */
        public boolean isFailureOf(String sid, String name) {
            return service.equals(sid)
                    && node.equals(name)
                    && List.of(SERVICE_UNHEALTHY, SERVICE_GIVEN_UP, ACTION_FAILED)
                            .contains(kind);
        }
    }

    /** Returns the most recent event of one of these kinds. */
    public Optional<Event> last(String... kinds) {
        List<String> wanted = List.of(kinds);
        return events.reversed().stream()
                .filter(event -> wanted.contains(event.kind()))
                .findFirst();
    }
}

package org.quorate.system.differential.checker;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Checks virtual synchrony: clients that move from one ring to the next together have received the same messages
 * before, with the same members in the group. The end of the run counts as a further ring.
 *
 * <p>There are three exceptions. Others need not have what a client received that ended in between, because delivery is
 * agreed, not safe. A message whose first packets were sent in an older ring is not required of clients that were not
 * in that ring with its sender ({@link PartialSendAnalysis}). The last messages may differ if the clients may have been
 * partitioned before they saw the next ring ({@link ObservedRingSequences}).
 */
final class DeliveredTogether implements HistoryProperty {
    private static final String END = "the end";

    /** An interval without membership changes, identified by its ring, the next ring and the members of the group. */
    private record StableInterval(String ring, String next, Set<Observation.Member> group) {}

    /**
     * The messages that one client received in one interval.
     *
     * @param known the nodes from which the client had already received messages in this ring
     */
    private record IntervalDeliveries(
            ClientHistory client, boolean isOnCorosync, Set<Integer> known, List<String> ids) {}

    @Override
    public void check(RunHistory run, Consumer<String> wrong) {
        ObservedRingSequences paths = new ObservedRingSequences(run);
        PartialSendAnalysis analysis = new PartialSendAnalysis(run, paths);
        Map<StableInterval, List<IntervalDeliveries>> all = new LinkedHashMap<>();
        for (ClientHistory client : run.clients()) {
            new IntervalSplitter(client, run.isOnCorosync(client), analysis, all).read();
        }
        all.forEach((stableInterval, seen) -> {
            for (int i = 1; i < seen.size(); i++) {
                compare(paths, analysis, stableInterval, seen.subList(0, i), seen.get(i), wrong);
            }
        });
    }

    private static void compare(
            ObservedRingSequences paths,
            PartialSendAnalysis analysis,
            StableInterval stableInterval,
            List<IntervalDeliveries> others,
            IntervalDeliveries deliveries,
            Consumer<String> wrong) {
        for (IntervalDeliveries other : others) {
            boolean leavesTogether = stableInterval.next.equals(END)
                    || (paths.stayedWith(
                                    deliveries.client,
                                    other.client.name().node(),
                                    stableInterval.ring,
                                    stableInterval.next)
                            && paths.stayedWith(
                                    other.client,
                                    deliveries.client.name().node(),
                                    stableInterval.ring,
                                    stableInterval.next));
            Optional<String> difference = new IntervalComparison(
                            analysis, stableInterval.ring, leavesTogether, other, deliveries)
                    .difference();
            if (difference.isPresent()) {
                wrong.accept("from ring " + stableInterval.ring + " to " + stableInterval.next + " client "
                        + deliveries.client.name() + " and " + other.client.name() + " went together, but "
                        + difference.get());
                return;
            }
        }
    }

    /** Splits the deliveries of a client into intervals. */
    private static final class IntervalSplitter {
        private final ClientHistory client;
        private final boolean isOnCorosync;
        private final PartialSendAnalysis partialSendAnalysis;
        private final Map<StableInterval, List<IntervalDeliveries>> all;
        private final Map<Set<Observation.Member>, IntervalDeliveries> inRing = new LinkedHashMap<>();
        private final Set<Integer> known = new HashSet<>();
        private String ring = ObservedRingSequences.BEGINNING;
        private Set<Observation.Member> group = Set.of();

        IntervalSplitter(
                ClientHistory client,
                boolean isOnCorosync,
                PartialSendAnalysis analysis,
                Map<StableInterval, List<IntervalDeliveries>> all) {
            this.client = client;
            this.isOnCorosync = isOnCorosync;
            this.partialSendAnalysis = analysis;
            this.all = all;
        }

        void read() {
            for (Observation observation : client.observations()) {
                switch (observation) {
                    case Observation.Ring next -> {
                        if (!next.ring().toString().equals(ring)) {
                            close(next.ring().toString());
                        }
                    }
                    case Observation.Group change -> {
                        group = Set.copyOf(change.members());
                        IntervalDeliveries ignored = seen();
                    }
                    case Observation.Delivered message -> {
                        seen().ids.add(message.id());
                        known.add(partialSendAnalysis.node(message.id()));
                    }
                    default -> {
                        // The other observations do not concern messages.
                    }
                }
            }
            if (!client.isEnded()) {
                close(END);
            }
        }

        /**
         * Returns the record of the current interval. A client that received nothing in an interval has still been in
         * it.
         */
        private IntervalDeliveries seen() {
            return inRing.computeIfAbsent(
                    group, key -> new IntervalDeliveries(client, isOnCorosync, Set.copyOf(known), new ArrayList<>()));
        }

        private void close(String next) {
            inRing.forEach((members, deliveries) -> all.computeIfAbsent(
                            new StableInterval(ring, next, members), key -> new ArrayList<>())
                    .add(deliveries));
            inRing.clear();
            known.clear();
            ring = next;
            IntervalDeliveries ignored = seen();
        }
    }

    /** Compares the deliveries of two clients in one interval. */
    private static final class IntervalComparison {
        private final PartialSendAnalysis partialSendAnalysis;
        private final String ring;
        private final boolean leavesTogether;
        private final Side one;
        private final Side other;

        IntervalComparison(
                PartialSendAnalysis analysis,
                String ring,
                boolean leavesTogether,
                IntervalDeliveries one,
                IntervalDeliveries other) {
            this.partialSendAnalysis = analysis;
            this.ring = ring;
            this.leavesTogether = leavesTogether;
            this.one = new Side(one);
            this.other = new Side(other);
        }

        /** Returns the first difference that none of the exceptions allows. */
        Optional<String> difference() {
            while (!one.isAtEnd() || !other.isAtEnd()) {
                if (!one.isAtEnd() && !other.isAtEnd() && one.next().equals(other.next())) {
                    one.take();
                    other.take();
                } else if (!one.isAtEnd() && other.mayLack(one)) {
                    one.take();
                } else if (!other.isAtEnd() && one.mayLack(other)) {
                    other.take();
                } else if (!leavesTogether && haveNothingMoreInCommon()) {
                    return Optional.empty();
                } else if (!one.isAtEnd() && !other.ids.contains(one.next())) {
                    return Optional.of(other.name() + " did not get " + one.next());
                } else if (!other.isAtEnd() && !one.ids.contains(other.next())) {
                    return Optional.of(one.name() + " did not get " + other.next());
                } else {
                    return Optional.of("got them in another order");
                }
            }
            return Optional.empty();
        }

        private boolean haveNothingMoreInCommon() {
            return one.rest().stream().noneMatch(other.ids::contains)
                    && other.rest().stream().noneMatch(one.ids::contains);
        }

        private final class Side {
            private final IntervalDeliveries intervalDeliveries;
            private final Set<String> ids;
            private final Set<Integer> known;
            private int at;

            Side(IntervalDeliveries deliveries) {
                this.intervalDeliveries = deliveries;
                this.ids = Set.copyOf(deliveries.ids);
                this.known = new HashSet<>(deliveries.known);
            }

            ClientName name() {
                return intervalDeliveries.client.name();
            }

            boolean isAtEnd() {
                return at == intervalDeliveries.ids.size();
            }

            String next() {
                return intervalDeliveries.ids.get(at);
            }

            void take() {
                known.add(partialSendAnalysis.node(next()));
                at++;
            }

            List<String> rest() {
                return intervalDeliveries.ids.subList(at, intervalDeliveries.ids.size());
            }

            /**
             * Returns whether this client may lack the other client's next message. That is allowed only before any
             * other message from that node in this ring. A client of Quorate may lack only the first message, which was
             * partly sent.
             */
            boolean mayLack(Side another) {
                String id = another.next();
                return !ids.contains(id)
                        && !known.contains(partialSendAnalysis.node(id))
                        && (intervalDeliveries.isOnCorosync || !another.known.contains(partialSendAnalysis.node(id)))
                        && partialSendAnalysis.mayLack(intervalDeliveries.client, id, ring);
            }
        }
    }
}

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
 * in that ring with its sender ({@link Transmissions}). The last messages may differ if the clients may have been
 * partitioned before they saw the next ring ({@link RingPaths}).
 */
final class DeliveredTogether implements Property {
    private static final String END = "the end";

    /** An interval without membership changes, identified by its ring, the next ring and the members of the group. */
    private record Stretch(String ring, String next, Set<Observation.Member> group) {}

    /**
     * The messages that one client received in one interval.
     *
     * @param known the nodes from which the client had already received messages in this ring
     */
    private record Seen(ClientHistory client, boolean isOnCorosync, Set<Integer> known, List<String> ids) {}

    @Override
    public void check(RunHistory run, Consumer<String> wrong) {
        RingPaths paths = new RingPaths(run);
        Transmissions transmissions = new Transmissions(run, paths);
        Map<Stretch, List<Seen>> all = new LinkedHashMap<>();
        for (ClientHistory client : run.clients()) {
            new Reading(client, run.isOnCorosync(client), transmissions, all).read();
        }
        all.forEach((stretch, seen) -> {
            for (int i = 1; i < seen.size(); i++) {
                compare(paths, transmissions, stretch, seen.subList(0, i), seen.get(i), wrong);
            }
        });
    }

    private static void compare(
            RingPaths paths,
            Transmissions transmissions,
            Stretch stretch,
            List<Seen> others,
            Seen seen,
            Consumer<String> wrong) {
        for (Seen other : others) {
            boolean leavesTogether = stretch.next.equals(END)
                    || (paths.stayedWith(seen.client, other.client.name().node(), stretch.ring, stretch.next)
                            && paths.stayedWith(other.client, seen.client.name().node(), stretch.ring, stretch.next));
            Optional<String> difference =
                    new Comparing(transmissions, stretch.ring, leavesTogether, other, seen).difference();
            if (difference.isPresent()) {
                wrong.accept("from ring " + stretch.ring + " to " + stretch.next + " client " + seen.client.name()
                        + " and " + other.client.name() + " went together, but " + difference.get());
                return;
            }
        }
    }

    /** Splits the deliveries of a client into intervals. */
    private static final class Reading {
        private final ClientHistory client;
        private final boolean isOnCorosync;
        private final Transmissions transmissions;
        private final Map<Stretch, List<Seen>> all;
        private final Map<Set<Observation.Member>, Seen> inRing = new LinkedHashMap<>();
        private final Set<Integer> known = new HashSet<>();
        private String ring = RingPaths.BEGINNING;
        private Set<Observation.Member> group = Set.of();

        Reading(ClientHistory client, boolean isOnCorosync, Transmissions transmissions, Map<Stretch, List<Seen>> all) {
            this.client = client;
            this.isOnCorosync = isOnCorosync;
            this.transmissions = transmissions;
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
                        Seen ignored = seen();
                    }
                    case Observation.Delivered message -> {
                        seen().ids.add(message.id());
                        known.add(transmissions.node(message.id()));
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
        private Seen seen() {
            return inRing.computeIfAbsent(
                    group, key -> new Seen(client, isOnCorosync, Set.copyOf(known), new ArrayList<>()));
        }

        private void close(String next) {
            inRing.forEach(
                    (members, seen) -> all.computeIfAbsent(new Stretch(ring, next, members), key -> new ArrayList<>())
                            .add(seen));
            inRing.clear();
            known.clear();
            ring = next;
            Seen ignored = seen();
        }
    }

    /** Compares the deliveries of two clients in one interval. */
    private static final class Comparing {
        private final Transmissions transmissions;
        private final String ring;
        private final boolean leavesTogether;
        private final Side one;
        private final Side other;

        Comparing(Transmissions transmissions, String ring, boolean leavesTogether, Seen one, Seen other) {
            this.transmissions = transmissions;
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
            private final Seen seen;
            private final Set<String> ids;
            private final Set<Integer> known;
            private int at;

            Side(Seen seen) {
                this.seen = seen;
                this.ids = Set.copyOf(seen.ids);
                this.known = new HashSet<>(seen.known);
            }

            ClientName name() {
                return seen.client.name();
            }

            boolean isAtEnd() {
                return at == seen.ids.size();
            }

            String next() {
                return seen.ids.get(at);
            }

            void take() {
                known.add(transmissions.node(next()));
                at++;
            }

            List<String> rest() {
                return seen.ids.subList(at, seen.ids.size());
            }

            /**
             * Returns whether this client may lack the other client's next message. That is allowed only before any
             * other message from that node in this ring. A client of Quorate may lack only the first message, which was
             * partly sent.
             */
            boolean mayLack(Side another) {
                String id = another.next();
                return !ids.contains(id)
                        && !known.contains(transmissions.node(id))
                        && (seen.isOnCorosync || !another.known.contains(transmissions.node(id)))
                        && transmissions.mayLack(seen.client, id, ring);
            }
        }
    }
}

package org.quorate.system.differential.checker;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Checks that a client receives a sender's messages without gaps as long as it sees the sender in the group, and from
 * the first message on if it saw the sender join. A client of corosync may miss messages where the two may have been
 * partitioned without being notified ({@link ObservedRingSequences}).
 */
final class NoGaps implements HistoryProperty {
    /** The reason code of a join in cpg.h. */
    private static final int JOIN = 1;

    @Override
    public void check(RunHistory run, Consumer<String> wrong) {
        Map<String, Integer> places = new HashMap<>();
        Set<String> firsts = new HashSet<>();
        run.clients().forEach(sender -> number(sender, places, firsts));
        for (ClientHistory client : run.clients()) {
            new Receiver(run, client, places, firsts).check(wrong);
        }
    }

    /** Numbers the messages that a client sent. */
    private static void number(ClientHistory sender, Map<String, Integer> places, Set<String> firsts) {
        int place = 0;
        boolean isFirst = false;
        for (Observation observation : sender.observations()) {
            switch (observation) {
                case Observation.Join ignored -> isFirst = true;
                case Observation.Sent message -> {
                    places.put(message.id(), place);
                    place++;
                    if (isFirst) {
                        firsts.add(message.id());
                    }
                    isFirst = false;
                }
                default -> {
                    // The other observations do not concern sending.
                }
            }
        }
    }

    private static final class Receiver {
        private final RunHistory run;
        private final ClientHistory client;
        private final Map<String, Integer> places;
        private final Set<String> firsts;
        /** The last message from each sender that has stayed in the group since. */
        private final Map<Observation.Member, String> last = new HashMap<>();

        private String ring = ObservedRingSequences.BEGINNING;
        /** The senders that have joined and from which no message has arrived yet. */
        private final Set<Observation.Member> fresh = new HashSet<>();

        Receiver(RunHistory run, ClientHistory client, Map<String, Integer> places, Set<String> firsts) {
            this.run = run;
            this.client = client;
            this.places = places;
            this.firsts = firsts;
        }

        void check(Consumer<String> wrong) {
            for (Observation observation : client.observations()) {
                switch (observation) {
                    case Observation.Group change -> take(change);
                    case Observation.Ring next -> take(next);
                    case Observation.Delivered message -> check(message, wrong);
                    default -> {
                        // The other observations neither deliver a message nor change the group.
                    }
                }
            }
        }

        private void take(Observation.Ring next) {
            String name = next.ring().toString();
            if (run.isOnCorosync(client) && !name.equals(ring) && !ObservedRingSequences.isDirect(ring, name)) {
                last.clear();
            }
            ring = name;
        }

        private void take(Observation.Group change) {
            forget(change.left());
            forget(change.joined());
            for (Observation.Member member : change.joined()) {
                if (member.reason() == JOIN) {
                    fresh.add(withoutReason(member));
                }
            }
        }

        private void forget(List<Observation.Member> members) {
            for (Observation.Member member : members) {
                last.remove(withoutReason(member));
                fresh.remove(withoutReason(member));
            }
        }

        private static Observation.Member withoutReason(Observation.Member member) {
            return new Observation.Member(member.node(), member.pid(), 0);
        }

        private void check(Observation.Delivered message, Consumer<String> wrong) {
            Integer place = places.get(message.id());
            if (place == null) {
                return; // Nobody sent it, which NoCreation reports.
            }
            String before = last.put(message.sender(), message.id());
            if (before != null && place > places.getOrDefault(before, place) + 1) {
                wrong.accept("client " + client.name() + " got message " + message.id() + " right after " + before
                        + ", though " + run.nameOf(message.sender()) + ", which was in the group all the time, sent "
                        + (place - places.getOrDefault(before, place) - 1) + " in between");
            }
            if (fresh.remove(message.sender()) && !firsts.contains(message.id())) {
                wrong.accept("client " + client.name() + " saw " + run.nameOf(message.sender())
                        + " join, but the first message from it is " + message.id()
                        + ", which is not the first it sent");
            }
        }
    }
}

package org.quorate.simulation.invariant;

import static org.quorate.simulation.invariant.DeliveryInConfiguration.contains;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.engine.CpgConfiguration;
import org.quorate.engine.NodeEvent;
import org.quorate.services.cpg.CpgMember;
import org.quorate.simulation.OrderHistory;
import org.quorate.simulation.OrderHistory.MessageId;
import org.quorate.totem.ConfigurationChange;

/**
 * Checks the guarantees of closed process groups (spec 30 §3). Each member list of a client follows from the previous
 * one and from who left and joined. Clients that deliver a message in the same configuration see the same members when
 * they do, so membership changes and messages have one order. Once a ring has synchronised, no group has a member whose
 * node is outside the ring; before that, a client that leaves or dies shows its group as it was (spec 30 §3.3).
 * {@link OrderHistory} checks the order of the messages themselves, and {@link CpgMembership} checks the members of an
 * idle cluster.
 */
final class CpgAgreement extends Invariant {
    private record Client(NodeIncarnation process, long number) {}

    private record Member(int nodeId, int pid) {}

    /** A message in a configuration: the regular one, or the transitional one to {@code next}. */
    private record DeliveryPoint(MessageId message, RingId ring, RingId next) {}

    private record Seen(Client client, List<Member> members) {}

    /** A client's latest view of its group, and the ring that its node was in at the time. */
    private record View(List<Member> members, RingId toldIn) {}

    private final Map<Client, View> views = new HashMap<>();
    private final Map<NodeIncarnation, RingId> synchronizedRings = new HashMap<>();
    private final Map<DeliveryPoint, Seen> places = new HashMap<>();

    /**
     * The clients that have left. As with corosync, such a client receives its group's events until it closes its
     * connection (spec 30 §3.2).
     */
    private final Set<Client> left = new HashSet<>();

    @Override
    void onCpgConfiguration(NodeIncarnation process, long number, CpgConfiguration change) {
        Client client = new Client(process, number);
        // A joining client gets the whole group, regardless of what an earlier client with the same number knew.
        boolean isJoining = change.joined().stream().anyMatch(member -> isSelf(client, member));
        if (!isJoining && left.contains(client)) {
            return;
        }
        left.remove(client);
        View last = views.get(client);
        List<Member> before = isJoining || last == null ? List.of() : last.members;
        List<Member> expected = new ArrayList<>(before);
        expected.removeAll(members(change.left()));
        for (Member joined : members(change.joined())) {
            if (!expected.contains(joined)) {
                expected.add(joined);
            }
        }
        expected.sort(Comparator.comparingInt(Member::nodeId).thenComparingInt(Member::pid));
        List<Member> now = members(change.members());
        if (!before.isEmpty() && !expected.equals(now)) {
            violated(process + " tells client " + number + " that its group is " + now + ", but " + before + " minus "
                    + members(change.left()) + " plus " + members(change.joined()) + " is " + expected);
        }
        if (process.ring().equals(synchronizedRings.get(process))) {
            demandPresent(client, now);
        }
        boolean isLeaving = change.left().stream().anyMatch(member -> isSelf(client, member));
        if (isLeaving) {
            views.remove(client);
            left.add(client);
        } else {
            views.put(client, new View(now, process.ring()));
        }
    }

    @Override
    void onEvent(NodeIncarnation process, NodeEvent event) {
        if (event instanceof NodeEvent.Synchronized ready) {
            synchronizedRings.put(process, ready.ringId());
            views.forEach((client, view) -> {
                // A client that has received no view in this ring may have exited.
                if (client.process.equals(process) && ready.ringId().equals(view.toldIn)) {
                    demandPresent(client, view.members);
                }
            });
        }
    }

    private void demandPresent(Client client, List<Member> members) {
        ConfigurationChange ring = client.process.regular();
        for (Member member : members) {
            if (ring != null && !contains(ring.members(), member.nodeId)) {
                violated(client.process + " tells client " + client.number + " that its group is " + members + "; node "
                        + member.nodeId + " is not in its current ring " + client.process.ring());
            }
        }
    }

    private static boolean isSelf(Client client, CpgMember member) {
        return member.nodeId() == client.process.nodeId()
                && member.pid() == OrderHistory.pidOf(member.nodeId(), client.number);
    }

    private static List<Member> members(List<CpgMember> list) {
        List<Member> members = new ArrayList<>();
        for (CpgMember member : list) {
            members.add(new Member(member.nodeId(), member.pid()));
        }
        members.sort(Comparator.comparingInt(Member::nodeId).thenComparingInt(Member::pid));
        return members;
    }

    @Override
    void onMessage(NodeIncarnation process, long number, MessageId message) {
        Client client = new Client(process, number);
        if (left.contains(client)) {
            return;
        }
        View view = views.get(client);
        if (view == null) {
            violated(process + " delivers " + message + " to client " + number + ", which is in no group");
            return;
        }
        @Nullable ConfigurationChange transitional = process.transitional();
        RingId next = transitional == null ? RingId.NONE : transitional.ringId();
        DeliveryPoint deliveryPoint = new DeliveryPoint(message, process.ring(), next);
        Seen other = places.putIfAbsent(deliveryPoint, new Seen(client, view.members));
        if (other != null && !other.members.equals(view.members)) {
            violated(process + " delivers " + message + " to members " + view.members + ", " + other.client.process
                    + " to " + other.members);
        }
    }

    @Override
    void onGone(NodeIncarnation process) {
        synchronizedRings.remove(process);
        views.keySet().removeIf(client -> client.process.equals(process));
        left.removeIf(client -> client.process.equals(process));
    }
}

package org.quorate.management.simulation;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.quorate.services.votequorum.VotequorumInfo;

/** Checks two invariants at every change of a ring or of a corosync.conf on a disk: the members keep quorum, and no split brain is possible. */
final class QuorumChecker {
    /** How a machine would count if it were cut off now, or if it restarted with its disk. */
    private record View(int votes, int quorum, int deviceVotes) {}

    private final FakeCluster cluster;
    private Set<String> members = new HashSet<>();
    private List<ConfSummary> confs = List.of();
    private Set<String> switchedOff = Set.of();
    private boolean growsFromBareMajority;
    private boolean isOn;

    QuorumChecker(FakeCluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Starts checking.
     *
     * @param quorate the machines that must keep quorum
     * @param versions the corosync.conf before and after the operation
     * @param assertedOff the machines of which the operator has asserted that they are off
     */
    void watch(Set<String> quorate, List<ConfSummary> versions, Set<String> assertedOff) {
        members = new HashSet<>(quorate);
        confs = versions;
        switchedOff = assertedOff;
        int all = confs.getFirst().allVotes();
        int present = votesOfMembers(confs.getFirst());
        growsFromBareMajority =
                present < all && 2 * present == all + 1 && confs.getLast().allVotes() > all;
        isOn = true;
        check();
    }

    /** The others must keep quorum only if they have a majority without the victim, both before and after the operation. */
    void onPowerCut(FakeNode victim) {
        members.remove(victim.label);
        for (ConfSummary conf : confs) {
            if (2 * votesOfMembers(conf) <= conf.allVotes()) {
                members.clear();
            }
        }
    }

    /** Excuses only this node, and only until the returned action runs. */
    Runnable onPlannedLeave(FakeNode node) {
        return members.remove(node.label) ? () -> members.add(node.label) : () -> {};
    }

    private int votesOfMembers(ConfSummary conf) {
        return cluster.nodes.stream()
                .filter(node -> members.contains(node.label))
                .mapToInt(node -> conf.votesAt(node.addresses))
                .sum();
    }

    /**
     * This sees a loss that lasts only from one message of votequorum to the next. Going from two votes to one is one exception: votequorum
     * never expects fewer votes than are present, so the vote must go before the quorum can fall. A new vote for a bare majority is the other: only
     * a node that is in every majority can safely take a vote before it is expected. In both cases the end of the reload counts.
     */
    void onDecision(FakeNode node, boolean isQuorate) {
        if (isOn
                && !growsFromBareMajority
                && !(confs.getFirst().allVotes() == 2 && confs.getLast().allVotes() == 1)) {
            requireQuorum(node, isQuorate);
        }
    }

    private void requireQuorum(FakeNode node, boolean isQuorate) {
        if (!isQuorate && members.contains(node.label)) {
            throw new AssertionError(node.label + " loses quorum");
        }
    }

    void check() {
        if (!isOn) {
            return;
        }
        List<FakeNode> machines = new ArrayList<>();
        List<List<View>> views = new ArrayList<>();
        for (FakeNode node : cluster.nodes) {
            requireQuorum(node, node.corosync != null && node.corosync.votequorum.isQuorate());
            if (!switchedOff.contains(node.label)) {
                machines.add(node);
                views.add(viewsOf(node));
            }
        }
        int all = (1 << machines.size()) - 1;
        for (int side = 1; side < all; side++) {
            // qnetd gives its votes to one side only.
            if (canBeQuorate(views, side, true) && canBeQuorate(views, all & ~side, false)) {
                throw new AssertionError("a partition could cause a split brain: "
                        + machines.stream().map(node -> node.label).toList() + " count " + views);
            }
        }
    }

    private static List<View> viewsOf(FakeNode node) {
        List<View> views = new ArrayList<>();
        if (node.corosync != null) {
            VotequorumInfo info = node.corosync.info(0);
            views.add(new View(info.votes(), info.quorum(), info.qdeviceVotes()));
        }
        ConfSummary conf = node.confOnDisk();
        if (!conf.nodes().isEmpty()) {
            views.add(new View(conf.votesAt(node.addresses), conf.allVotes() / 2 + 1, conf.deviceVotes()));
        }
        return views;
    }

    /**
     * Returns whether some machines of a side, each in one of its views, have the votes that the most demanding of them needs. Members with
     * different versions of corosync.conf count like this only because of votequorum's {@code MixedVersionGuard}, which has its own tests.
     */
    private static boolean canBeQuorate(List<List<View>> views, int side, boolean hasDevice) {
        List<List<View>> present = IntStream.range(0, views.size())
                .filter(index -> (side & 1 << index) != 0)
                .mapToObj(views::get)
                .toList();
        return present.stream().flatMap(List::stream).anyMatch(strictest -> {
            int votes = hasDevice ? strictest.deviceVotes : 0;
            for (List<View> machine : present) {
                votes += machine.stream()
                        .filter(view -> view.quorum <= strictest.quorum)
                        .mapToInt(View::votes)
                        .max()
                        .orElse(0);
            }
            return votes >= strictest.quorum;
        });
    }
}

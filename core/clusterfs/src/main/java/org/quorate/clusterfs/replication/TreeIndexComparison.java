package org.quorate.clusterfs.replication;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.tree.TreeIndex;

/**
 * Compares the indexes of all members to find the leader, the members with the same tree, and the entries that the
 * others lack (spec 60 §4.6).
 */
final class TreeIndexComparison {
    record Member(CpgProcessId process, TreeIndex index) {}

    private final List<Member> members;
    private final Member leader;

    /**
     * Chooses the leader.
     *
     * @param members in ascending order; at least one
     */
    TreeIndexComparison(List<Member> members) {
        this.members = List.copyOf(members);
        Member best = members.getFirst();
        for (Member member : members) {
            if (isNewer(member.index(), best.index())) {
                best = member;
            }
        }
        this.leader = best;
    }

    private static boolean isNewer(TreeIndex index, TreeIndex best) {
        int byVersion = Long.compareUnsigned(index.version(), best.version());
        return byVersion > 0 || (byVersion == 0 && Integer.compareUnsigned(index.mtime(), best.mtime()) > 0);
    }

    CpgProcessId leader() {
        return leader.process();
    }

    TreeIndex leaderIndex() {
        return leader.index();
    }

    /** Returns the leader, followed by the members with an equal index in ascending order. */
    Set<CpgProcessId> synced() {
        Set<CpgProcessId> synced = new LinkedHashSet<>();
        synced.add(leader.process());
        members.stream()
                .filter(member -> member.index().equals(leader.index()))
                .forEach(member -> synced.add(member.process()));
        return synced;
    }

    /** Returns the inodes of the leader's entries that are missing or different on any member, in ascending order. */
    Set<Long> lacking() {
        return members.stream()
                .flatMap(member -> leader.index().differingFrom(member.index()).stream())
                .collect(Collectors.toCollection(() -> new TreeSet<>(Long::compareUnsigned)));
    }
}

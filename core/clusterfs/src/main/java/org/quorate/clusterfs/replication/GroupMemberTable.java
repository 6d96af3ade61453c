package org.quorate.clusterfs.replication;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.message.CpgProcessId;

/** The members of the group, and the states collected from them. */
final class GroupMemberTable {
    private static final class Member {
        private byte @Nullable [] state;
        private boolean synced;
    }

    private final TreeMap<CpgProcessId, Member> members = new TreeMap<>();
    private List<CpgProcessId> all = List.of();

    /** Replaces the members. All of them start unsynced and without a state. */
    void reset(Collection<CpgProcessId> present) {
        members.clear();
        present.forEach(member -> members.put(member, new Member()));
        all = List.copyOf(members.keySet());
    }

    boolean contains(CpgProcessId process) {
        return members.containsKey(process);
    }

    /** Returns all members in ascending order. */
    List<CpgProcessId> all() {
        return all;
    }

    Set<Integer> nodeIds() {
        return members.keySet().stream().map(CpgProcessId::nodeId).collect(Collectors.toSet());
    }

    boolean isAlone() {
        return members.size() == 1;
    }

    int lowestNodeId() {
        return members.firstKey().nodeId();
    }

    boolean isSynced(CpgProcessId process) {
        Member member = members.get(process);
        return member != null && member.synced;
    }

    void setSynced(Set<CpgProcessId> synced) {
        members.forEach((process, member) -> member.synced = synced.contains(process));
    }

    void setAllSynced() {
        members.values().forEach(member -> member.synced = true);
    }

    List<CpgProcessId> synced() {
        return members.keySet().stream().filter(this::isSynced).toList();
    }

    List<CpgProcessId> unsynced() {
        return members.keySet().stream().filter(process -> !isSynced(process)).toList();
    }

    boolean areAllSynced() {
        for (Member member : members.values()) {
            if (!member.synced) {
                return false;
            }
        }
        return true;
    }

    void dropStates() {
        members.values().forEach(member -> member.state = null);
    }

    boolean hasState(CpgProcessId process) {
        Member member = members.get(process);
        return member != null && member.state != null;
    }

    void setState(CpgProcessId process, byte[] state) {
        Member member = members.get(process);
        if (member != null) {
            member.state = state;
        }
    }

    boolean haveAllStates() {
        return members.values().stream().allMatch(member -> member.state != null);
    }

    List<MemberSyncState> states() {
        List<MemberSyncState> states = new ArrayList<>();
        members.forEach((process, member) -> {
            if (member.state != null) {
                states.add(new MemberSyncState(process, member.state));
            }
        });
        return states;
    }

    /** Returns the members that have not sent a state yet. */
    List<CpgProcessId> silent() {
        return members.keySet().stream().filter(process -> !hasState(process)).toList();
    }
}

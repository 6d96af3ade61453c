package org.quorate.ha.lease;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The configured nodes and their votes. No command changes these at run time, as {@code pvecm expected} changes the quorum.
 *
 * @param deviceVotes the votes of the QDevice, or 0. It has no guard, so the file system stands in for it.
 * @param stallMillis how long the ring can stall while it evicts a node and waits for the QDevice
 */
public record Roster(List<Member> members, long deviceVotes, long stallMillis) {
    /** An answer names every node, and must fit into one datagram. */
    public static final int MAX_MEMBERS = 96;

    /**
     * A node.
     *
     * @param addresses the numeric addresses of its links
     */
    public record Member(int id, String name, long votes, List<String> addresses) {
        public Member {
            addresses = List.copyOf(addresses);
        }
    }

    public Roster {
        members = members.stream().sorted(Comparator.comparingInt(Member::id)).toList();
    }

    public Optional<Member> find(String name) {
        return members.stream().filter(member -> member.name().equals(name)).findFirst();
    }

    /** Returns a copy in which each node without an address has those that it has in the other roster. */
    public Roster withAddressesOf(Roster other) {
        return new Roster(
                members.stream()
                        .map(member -> other.find(member.name())
                                .filter(_ -> member.addresses().isEmpty())
                                .map(known -> new Member(member.id(), member.name(), member.votes(), known.addresses()))
                                .orElse(member))
                        .toList(),
                deviceVotes,
                stallMillis);
    }

    public boolean has(int id) {
        for (Member member : members) {
            if (member.id() == id) {
                return true;
            }
        }
        return false;
    }

    /** Returns a text that is the same for two rosters exactly if they have the same majorities. */
    public String votes() {
        return members.stream()
                        .map(member -> Integer.toUnsignedString(member.id()) + "=" + member.votes())
                        .collect(Collectors.joining(","))
                + (deviceVotes == 0 ? "" : "+" + deviceVotes);
    }

    /** Returns a roster without names and addresses that has these {@link #votes}, or nothing if the text is malformed. */
    public static Optional<Roster> ofVotes(String votes) {
        String[] parts = votes.split("\\+", 2);
        List<Member> members = new ArrayList<>();
        for (String member : parts[0].split(",", -1)) {
            if (!member.matches("[0-9]{1,10}=[0-9]{1,10}")) {
                return Optional.empty();
            }
            String[] pair = member.split("=", 2);
            members.add(new Member((int) Long.parseLong(pair[0]), "", Long.parseLong(pair[1]), List.of()));
        }
        String device = parts.length == 1 ? "0" : parts[1];
        return device.matches("[0-9]{1,10}")
                ? Optional.of(new Roster(members, Long.parseLong(device), 0))
                : Optional.empty();
    }

    private long votesOf(Collection<Integer> ids) {
        long sum = 0;
        for (Member member : members) {
            sum += ids.contains(member.id()) ? member.votes() : 0;
        }
        return sum;
    }

    /** Returns the votes of the nodes and of the QDevice. */
    public long total() {
        long sum = deviceVotes;
        for (Member member : members) {
            sum += member.votes();
        }
        return sum;
    }

    /** Returns whether these nodes have a majority if the QDevice is with them. */
    public boolean isMajority(Collection<Integer> ids) {
        return 2 * (votesOf(ids) + deviceVotes) > total();
    }

    /** Returns whether every majority has one of these nodes, so that nobody can take over from them. */
    public boolean isBlocking(Collection<Integer> ids) {
        return areBlocking(votesOf(ids));
    }

    boolean areBlocking(long votes) {
        return 2 * votes >= total();
    }

    /** Returns whether the nodes other than these have a majority, without the QDevice. */
    public boolean isMajorityWithout(Collection<Integer> ids) {
        return 2 * (votesOf(ids) + deviceVotes) < total();
    }

    /** Returns whether the nodes other than these have no majority unless a QDevice is with them. It is false without a QDevice. */
    public boolean needsDeviceWithout(Collection<Integer> ids) {
        return deviceVotes > 0 && !isMajorityWithout(ids);
    }
}

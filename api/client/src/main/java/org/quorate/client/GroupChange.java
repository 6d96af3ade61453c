package org.quorate.client;

import java.util.List;

/**
 * A change in a group's membership. All members that stay together see the same changes at the same position in the
 * message order.
 *
 * @param members the current members, sorted by node ID and then by process ID
 * @param left the members that are no longer in the group
 * @param joined the members that are new in the group
 */
public record GroupChange(List<Member> members, List<Part> left, List<Part> joined) {
    /** Copies the lists. */
    public GroupChange {
        members = List.copyOf(members);
        left = List.copyOf(left);
        joined = List.copyOf(joined);
    }

    /** The reason why a member joined or left (spec 40 §15.3). */
    public enum Reason {
        /** The node reported no reason, or an unknown one. */
        UNDEFINED,
        /** The member joined the group. */
        JOIN,
        /** The member left the group. */
        LEAVE,
        /** The member's node is no longer in the ring. */
        NODE_DOWN,
        /** The member's node rejoined the ring. */
        NODE_UP,
        /** The member's process exited or lost its connection to its node. */
        PROCESS_DOWN;

        private static final List<Reason> BY_NUMBER = List.of(UNDEFINED, JOIN, LEAVE, NODE_DOWN, NODE_UP, PROCESS_DOWN);

        /** Returns the reason with the given protocol number, or {@link #UNDEFINED} if the number is unknown. */
        public static Reason ofNumber(int number) {
            return number >= 0 && number < BY_NUMBER.size() ? BY_NUMBER.get(number) : UNDEFINED;
        }
    }

    /** A member that joined or left, with the reason. */
    public record Part(Member member, Reason reason) {}
}

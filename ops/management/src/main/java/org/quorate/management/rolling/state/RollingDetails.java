package org.quorate.management.rolling.state;

import java.util.List;
import java.util.stream.Stream;

/**
 * What a rolling operation knows about guests and storage. It has a file of its own, because a node of 1.0.0 drops unknown members
 * when it rewrites the state file, as it does during an upgrade.
 *
 * @param check a shell command that succeeds while the replicated storage can spare the node, or empty
 * @param drains whether a restart moves the HA services away even where it need not
 * @param announced the services and guests whose interruption the operator has accepted
 * @param turn what the current node has to get back, or to undo
 */
public record RollingDetails(String check, boolean drains, List<String> announced, Turn turn) {
    /** Stands for every service in {@code announced}. */
    private static final String ALL = "*";

    /** The details of an operation that 1.0.0 has started, whose plan announced any interruption. */
    public static final RollingDetails NONE = new RollingDetails("", false, List.of(ALL), Turn.EMPTY);

    /**
     * What ran on the node before it went down.
     *
     * @param guests the guests outside HA that have to run again
     * @param cephDaemons such as {@code osd.3}
     * @param noout the OSDs on which the operation sets, or has set, Ceph's flag {@code noout}
     */
    public record Turn(List<String> guests, List<String> cephDaemons, List<String> noout) {
        public static final Turn EMPTY = new Turn(List.of(), List.of(), List.of());

        /** Throws an {@link IllegalArgumentException} for a name that must not become part of a path or a command. */
        public Turn {
            if (!guests.stream().allMatch(sid -> sid.matches("(vm|ct):\\d+"))
                    || !noout.stream().allMatch(osd -> osd.matches("osd\\.\\d+"))) {
                throw new IllegalArgumentException("the name of a guest or an OSD is invalid");
            }
        }

        /** Returns the union of both. */
        public Turn plus(Turn other) {
            return new Turn(
                    union(guests, other.guests), union(cephDaemons, other.cephDaemons), union(noout, other.noout));
        }

        public Turn withoutNoout() {
            return new Turn(guests, cephDaemons, List.of());
        }
    }

    /** Returns what the operator has asked for. It throws an {@link IllegalArgumentException} if the check is too long. */
    public static RollingDetails of(String check, boolean drains) {
        RollingPlan.requireStorable(check);
        return new RollingDetails(check, drains, List.of(), Turn.EMPTY);
    }

    public boolean isAnnounced(String sid) {
        return announced.contains(ALL) || announced.contains(sid);
    }

    public RollingDetails announcing(List<String> sids) {
        return new RollingDetails(check, drains, union(announced, sids), turn);
    }

    public RollingDetails with(Turn other) {
        return new RollingDetails(check, drains, announced, other);
    }

    private static List<String> union(List<String> some, List<String> others) {
        return Stream.concat(some.stream(), others.stream()).distinct().toList();
    }
}

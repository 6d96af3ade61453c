package org.quorate.management.rolling.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a rolling operation knows about guests and storage. It has a file of its own beside the state file.
 *
 * @param check a shell command that succeeds while the replicated storage can spare the node, or empty
 * @param drains whether a restart moves the HA services away even where it need not
 * @param allowsDegraded whether Ceph's data may lack copies
 * @param announced the keys of the interruptions that the operator has accepted
 * @param turn what the current node has to get back, or to undo
 * @param leftAway by node, the services that an earlier maintenance had left on other nodes when its drain began
 */
public record RollingDetails(
        String check,
        boolean drains,
        boolean allowsDegraded,
        List<String> announced,
        Turn turn,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, List<String>> leftAway) {
    /** Stands for every key in {@code announced}. */
    private static final String ALL = "*";

    /** The details of an operation that was stored without them, whose plan announced moves, and no single interruption. */
    public static final RollingDetails NONE = new RollingDetails("", true, false, List.of(ALL), Turn.EMPTY, Map.of());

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
    public static RollingDetails of(String check, boolean drains, boolean allowsDegraded) {
        RollingPlan.requireStorable(check);
        return new RollingDetails(check, drains, allowsDegraded, List.of(), Turn.EMPTY, Map.of());
    }

    public boolean isAnnounced(String key) {
        return announced.contains(ALL) || announced.contains(key);
    }

    public RollingDetails announcing(List<String> keys) {
        return new RollingDetails(check, drains, allowsDegraded, union(announced, keys), turn, leftAway);
    }

    public RollingDetails with(Turn other) {
        return new RollingDetails(check, drains, allowsDegraded, announced, other, leftAway);
    }

    public List<String> leftAwayFrom(String node) {
        return leftAway.getOrDefault(node, List.of());
    }

    public RollingDetails withLeftAway(String node, List<String> sids) {
        Map<String, List<String>> more = new TreeMap<>(leftAway);
        more.put(node, sids);
        return new RollingDetails(check, drains, allowsDegraded, announced, turn, more);
    }

    private static List<String> union(List<String> some, List<String> others) {
        return Stream.concat(some.stream(), others.stream()).distinct().toList();
    }
}

package org.quorate.ha.lease;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Works out until when this node has a lease. */
final class LeaseHolder {
    private final Map<Integer, Long> grantedUntil = new HashMap<>();
    private long askedUntil;
    private long inheritedUntil;
    private long extendedUntil;

    /** Takes over the lease of the previous process. */
    void inherit(long until, long asked) {
        inheritedUntil = until;
        askedUntil = asked;
    }

    void ask(long until) {
        askedUntil = Math.max(askedUntil, until);
    }

    /** Returns the end of the longest lease that was ever asked for. */
    long askedUntil() {
        return askedUntil;
    }

    void granted(int grantor, long until) {
        grantedUntil.merge(grantor, until, Math::max);
    }

    /** Notes a lease that the LRM has got through the file system. */
    void extend(long until) {
        extendedUntil = Math.max(extendedUntil, until);
    }

    long extendedUntil() {
        return extendedUntil;
    }

    /** Drops what was computed from other votes. The grants themselves hold under any roster. */
    void forgetRoster() {
        inheritedUntil = 0;
        extendedUntil = 0;
    }

    /** Returns the end of the lease. By then, the node must have contained its services or have been reset. */
    long until(Roster roster, int self) {
        return Math.max(extendedUntil, grantedUntil(roster, self));
    }

    /** Returns until when a blocking set has granted the lease. */
    long grantedUntil(Roster roster, int self) {
        List<Integer> grantors = new ArrayList<>(List.of(self));
        if (roster.isBlocking(grantors)) {
            return Long.MAX_VALUE;
        }
        List<Map.Entry<Integer, Long>> grants = new ArrayList<>(grantedUntil.entrySet());
        grants.sort(Map.Entry.comparingByValue(Comparator.reverseOrder()));
        for (Map.Entry<Integer, Long> grant : grants) {
            grantors.add(grant.getKey());
            if (roster.isBlocking(grantors)) {
                return Math.max(inheritedUntil, grant.getValue());
            }
        }
        return inheritedUntil;
    }
}

package org.quorate.clusterfs.replication;

import java.util.Set;
import org.quorate.base.JoinCounts;
import org.quorate.clusterfs.commit.LastTerm;

/**
 * What a process knows of its last term. Only {@code last} is stored.
 *
 * @param informed the nodes whose last process has said goodbye
 * @param joins the join counts of the last quorate ring
 * @param unconfirmed the members that are not known to have promised the term, unless this member was current before it
 * @param mayGoOn the members that could write without this one, whatever the votes say. The record raises their votes
 * @param isSuspended whether a loss of quorum has ended the term, and the process is still in the group and in that ring
 * @param failoverUntil the second on the process's clock until which a QDevice's vote continues the term
 * @param isOverridden whether an operator has given up the files of the absent nodes
 */
public record TermState(
        LastTerm last,
        Set<Integer> informed,
        JoinCounts joins,
        Set<Integer> unconfirmed,
        Set<Integer> mayGoOn,
        boolean isSuspended,
        long failoverUntil,
        boolean isOverridden) {
    /** The value of {@code failoverUntil} while no vote is on its way. */
    public static final long NO_FAILOVER = Long.MIN_VALUE;

    /** Returns the state of a process that has just read this record. */
    public static TermState of(LastTerm stored) {
        return new TermState(stored, Set.of(), JoinCounts.NONE, Set.of(), Set.of(), false, NO_FAILOVER, false);
    }

    public TermState with(LastTerm next) {
        return new TermState(next, informed, joins, unconfirmed, mayGoOn, isSuspended, failoverUntil, isOverridden);
    }

    public TermState with(JoinCounts next) {
        return new TermState(last, informed, next, unconfirmed, mayGoOn, isSuspended, failoverUntil, isOverridden);
    }

    TermState informed(Set<Integer> next) {
        return new TermState(last, next, joins, unconfirmed, mayGoOn, isSuspended, failoverUntil, isOverridden);
    }

    TermState doubting(Set<Integer> promises, Set<Integer> goingOn) {
        return new TermState(last, informed, joins, promises, goingOn, isSuspended, failoverUntil, isOverridden);
    }

    TermState suspended(boolean next) {
        return new TermState(last, informed, joins, unconfirmed, mayGoOn, next, failoverUntil, isOverridden);
    }

    public TermState failoverUntil(long next) {
        return new TermState(last, informed, joins, unconfirmed, mayGoOn, isSuspended, next, isOverridden);
    }

    TermState overridden(boolean next) {
        return new TermState(last, informed, joins, unconfirmed, mayGoOn, isSuspended, failoverUntil, next);
    }
}

package org.quorate.ha;

/**
 * Orders the contents of manager_status. The guards remember the newest version outside of {@code /etc/pve}, so a node can tell when
 * that file has gone back in time.
 *
 * @param term grows with each master, and with each rebuild of the status
 * @param counter grows with each write within a term
 */
public record StatusVersion(long term, long counter) {
    /** The version of a missing file, and of one that Proxmox's master has written. */
    public static final StatusVersion NONE = new StatusVersion(0, 0);

    public boolean isNone() {
        return equals(NONE);
    }

    public boolean isOlderThan(StatusVersion other) {
        return term == other.term ? counter < other.counter : term < other.term;
    }

    public StatusVersion max(StatusVersion other) {
        return isOlderThan(other) ? other : this;
    }

    public StatusVersion next() {
        return new StatusVersion(term, counter + 1);
    }

    /** The clock tells apart the terms of two masters that know nothing of each other. */
    public StatusVersion nextTerm(long epochSeconds) {
        return new StatusVersion(Math.max(term + 1, epochSeconds), 0);
    }
}

package org.quorate.diagnosis.fact;

import java.util.List;
import org.quorate.base.log.EventCode;

/**
 * An event from a node's log.
 *
 * @param atMs the time by that node's clock, in ms since the epoch
 * @param node the unsigned id of the other node that is involved; 0 if there is none
 * @param link the link number; -1 if no link is involved
 * @param amount see {@link Kind}
 * @param joined the nodes that joined, for a new ring
 * @param cause why a new ring formed: {@code start}, {@code join}, {@code leave}, {@code gone} (a crash),
 *     {@code silent} (an eviction), {@code token-timeout}, {@code failure} (detected by another node) or {@code other};
 *     for other events, see {@link Kind}
 * @param text see {@link Kind}
 * @param previous the amount before the event, for a kind that reports a change of it; 0 if it is unknown
 */
public record LoggedEvent(
        long atMs,
        Kind kind,
        long node,
        int link,
        long amount,
        List<Long> joined,
        List<Long> left,
        String cause,
        String text,
        long previous) {
    public static final String APPLIED = "applied";
    public static final String REFUSED = "refused";

    /** A busy disk that is healthy can take a few seconds, so only a wait of this length counts as a hang. */
    private static final long DISK_HANG_MS = 5000;

    /** Creates an event without a previous amount. */
    public LoggedEvent(
            long atMs,
            Kind kind,
            long node,
            int link,
            long amount,
            List<Long> joined,
            List<Long> left,
            String cause,
            String text) {
        this(atMs, kind, node, link, amount, joined, left, cause, text, 0);
    }

    /** Returns whether a daemon has waited long for a disk until this event. The amount is that time, in ms. */
    public boolean isDiskHang() {
        if (kind == Kind.STALLED) {
            return cause.equals("disk");
        }
        return amount >= DISK_HANG_MS
                && (cause.equals(EventCode.DISK_STALLED.id()) || cause.equals(EventCode.DISK_RECOVERED.id()));
    }

    /** The type of an event. Unless stated otherwise, the event's text is the log line. */
    public enum Kind {
        STARTED,
        /** corosync exited cleanly. */
        STOPPED,
        /** A new ring formed. The text is the ring id. */
        RING,
        QUORATE,
        NOT_QUORATE,
        LINK_DOWN,
        LINK_UP,
        /** The amount is the link's new data MTU. */
        MTU,
        /**
         * The node asked for a reload. If the outcome is known, the cause is {@link #APPLIED} and the text lists the changes, or the cause
         * is {@link #REFUSED} and the text is the reason.
         */
        RELOADED,
        /** The amount is the time for which corosync did not run, in ms. The cause is {@code disk} or empty. */
        STALLED,
        /** The amount is the time without the token, in ms. */
        TOKEN_LATE,
        /** Only Quorate logs this, every ten minutes. The amount is the mean token rotation time, in ms. */
        TOKEN_TIMES,
        /** Packets could not be decrypted, or came from a wrong address. The text is their source address. */
        REJECTED,
        /** Any other warning or error. For a disk, the cause is the id of its {@link EventCode}. */
        PROBLEM,
        /**
         * The expected votes changed from {@code previous} to the amount. If a client asked for that, the node is the client's, and
         * there the text names the user and the program if they are known. After a reload or a change of membership, the node is 0.
         */
        EXPECTED_VOTES,
        /**
         * An event of the cluster file system. The cause is the id of an {@link EventCode}, which describes the node
         * and the amount. The text of lost changes is the file that has them.
         */
        FILES,
        /** An event of the QDevice, in the same form. A text about a qnetd begins with its address, which may be empty, and a space. */
        DEVICE;

        /** Returns whether the cluster daemon records such events, and not the cluster file system or the QDevice. */
        public boolean isOfCorosync() {
            return this != FILES && this != DEVICE;
        }
    }
}

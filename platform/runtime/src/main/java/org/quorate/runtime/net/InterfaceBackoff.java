package org.quorate.runtime.net;

import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.posix.Errno;
import org.quorate.posix.net.UdpAddress;

/**
 * Paces a link's socket while its interface refuses packets, and logs an interface that does not recover. The kernel
 * has no event for room in the queue of an interface, so only a timer can end the wait.
 */
final class InterfaceBackoff {
    private static final long PAUSE_NANOS = 2_000_000;
    private static final long REPORT_INTERVAL_NANOS = 60_000_000_000L;
    private static final long NEVER = Long.MAX_VALUE;

    private final int link;
    private final String interfaceName;
    private final Log log;
    private long nowNanos;
    private long resumeNanos = NEVER;
    private long nextReportNanos = Long.MIN_VALUE;

    InterfaceBackoff(int link, String interfaceName, Log log) {
        this.link = link;
        this.interfaceName = interfaceName;
        this.log = log;
    }

    void advanceTo(long nanos) {
        nowNanos = nanos;
        if (nanos >= resumeNanos) {
            resumeNanos = NEVER;
        }
    }

    void pause() {
        resumeNanos = nowNanos + PAUSE_NANOS;
    }

    boolean isPaused() {
        return resumeNanos != NEVER;
    }

    /** Returns the end of the pause, or {@link Long#MAX_VALUE} if there is none. */
    long resumeNanos() {
        return resumeNanos;
    }

    /** Logs, at most once a minute, that a datagram was dropped because waiting has not helped. */
    void reportLoss(UdpAddress destination, int errno) {
        if (nowNanos >= nextReportNanos) {
            nextReportNanos = nowNanos + REPORT_INTERVAL_NANOS;
            log.log(
                    LogSubsystem.KNET,
                    Level.ERROR,
                    "udp: The interface %s of link %d does not send packets to %s: %s. Check its queue with"
                            + " 'tc -s qdisc', and the kernel log for transmit timeouts or a lack of memory",
                    interfaceName,
                    link,
                    destination.ip(),
                    Errno.text(errno));
        }
    }
}

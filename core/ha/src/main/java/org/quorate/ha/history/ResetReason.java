package org.quorate.ha.history;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.quorate.ha.spi.HaEvent;

/**
 * Why a boot ended while the watchdog was armed, as far as the events of that boot show it.
 *
 * @param isReset whether the watchdog has reset the node, or probably has. Otherwise it may also have been a power loss or a crash.
 * @param text one or more full sentences
 */
public record ResetReason(boolean isReset, String text) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /**
     * Reconstructs the reason.
     *
     * @param entries the events of that boot; those of one daemon must be in the order in which they were recorded
     */
    public static ResetReason of(List<HaHistoryEntry> entries) {
        Optional<HaHistoryEntry> stopped = unanswered(entries, HaHistoryEntry.FEEDING_STOPPED);
        Optional<HaHistoryEntry> lapsed = unanswered(entries, HaHistoryEntry.LEASE_LOST);
        if (stopped.isPresent() && lapsed.isPresent()) {
            return new ResetReason(
                    true,
                    "The watchdog reset this node. " + quote("the guard", lapsed.get()) + ' '
                            + quote("the guard", stopped.get()));
        }
        Optional<String> lostLock = lockStillLost(entries).map(entry -> quote("the LRM", entry));
        if (stopped.isPresent()) {
            return new ResetReason(
                    true,
                    "The watchdog reset this node. "
                            + lostLock.orElse(
                                    "The LRM had recorded no lost lock, so a manager may have hung, crashed or been killed.")
                            + ' ' + quote("the guard", stopped.get()));
        }
        // Proxmox's watchdog-mux records nothing. If Quorate's ran, its silence makes a reset less likely.
        boolean guardRecords = entries.stream().anyMatch(entry -> entry.source().equals(HaHistoryEntry.GUARD));
        if (lostLock.isPresent() && !guardRecords) {
            return new ResetReason(true, "The watchdog probably reset this node. " + lostLock.get());
        }
        return new ResetReason(
                false,
                "This node went down while its watchdog was armed, and no expiry was recorded. A power loss, a kernel crash, and a reset"
                        + " after the guard or the disk had stopped working cannot be told apart."
                        + lostLock.map(sentence -> ' ' + sentence).orElse(""));
    }

    /** Returns the first entry of this kind that no containment has followed. The guard feeds again if one is verified at the last moment. */
    private static Optional<HaHistoryEntry> unanswered(List<HaHistoryEntry> entries, String kind) {
        return entries.reversed().stream()
                .takeWhile(entry -> !entry.kind().equals(HaHistoryEntry.CONTAINED))
                .filter(entry -> entry.kind().equals(kind))
                .reduce((_, earlier) -> earlier);
    }

    /** Returns the entry that reports this reason in a later boot. */
    public HaHistoryEntry entry(long nowMs, String boot) {
        return isReset
                ? new HaHistoryEntry(nowMs, boot, "boot", HaHistoryEntry.RESET, HaHistoryEntry.ERROR, text)
                : new HaHistoryEntry(
                        nowMs, boot, "boot", HaHistoryEntry.UNEXPLAINED_STOP, HaHistoryEntry.WARNING, text);
    }

    /** Returns the event with which the LRM stopped updating its watchdog for the last time, unless it has recovered since. */
    private static Optional<HaHistoryEntry> lockStillLost(List<HaHistoryEntry> entries) {
        List<String> recoveries = List.of(
                HaHistoryEntry.kindOf(HaEvent.Kind.AGENT_LOCK_REGAINED),
                HaHistoryEntry.WATCHDOG_ARMED,
                HaHistoryEntry.WATCHDOG_RELEASED);
        HaHistoryEntry lost = null;
        for (HaHistoryEntry entry : entries) {
            if (lost == null && entry.kind().equals(HaHistoryEntry.kindOf(HaEvent.Kind.AGENT_LOCK_LOST))) {
                lost = entry;
            } else if (lost != null && entry.source().equals(lost.source()) && recoveries.contains(entry.kind())) {
                lost = null;
            }
        }
        return Optional.ofNullable(lost);
    }

    private static String quote(String who, HaHistoryEntry entry) {
        return "At " + TIME.format(Instant.ofEpochMilli(entry.atMs())) + ' ' + who + " recorded: " + entry.text()
                + (entry.text().endsWith(".") ? "" : ".");
    }
}

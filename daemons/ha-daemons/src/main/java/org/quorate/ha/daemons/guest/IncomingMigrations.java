package org.quorate.ha.daemons.guest;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.ha.daemons.guest.GuestProcesses.Qemu;

/**
 * Tracks the last step of incoming migrations, in which the VM's file is here and still locked. Their task is on another node, so only
 * the time shows that it has died. Any thread may call it.
 */
final class IncomingMigrations {
    private record Arrival(Qemu qemu, long sinceNanos, boolean isComplete) {}

    private final Map<String, Arrival> byId = new ConcurrentHashMap<>();

    /** Notes that the VM's file is here with the lock of a migration, and returns for how long this process has been seen so. */
    Duration noteLocked(String id, Qemu qemu, long nowNanos) {
        Arrival arrival = byId.merge(
                id,
                new Arrival(qemu, nowNanos, false),
                (known, found) -> known.qemu().equals(qemu) ? known : found);
        return Duration.ofNanos(nowNanos - arrival.sinceNanos());
    }

    /** Notes that the lock is gone. Any later one belongs to a migration that leaves this node. */
    void noteComplete(String id, Qemu qemu) {
        byId.put(id, new Arrival(qemu, 0, true));
    }

    boolean isComplete(String id, Qemu qemu) {
        Arrival arrival = byId.get(id);
        return arrival != null && arrival.qemu().equals(qemu) && arrival.isComplete();
    }
}

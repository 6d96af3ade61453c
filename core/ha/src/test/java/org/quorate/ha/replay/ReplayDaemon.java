package org.quorate.ha.replay;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.quorate.base.RandomSource;
import org.quorate.base.log.Level;
import org.quorate.ha.HaPolicy;
import org.quorate.ha.HaTimes;
import org.quorate.ha.spi.HaClock;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.HaLog;
import org.quorate.ha.spi.Locks;
import org.quorate.ha.spi.Watchdog;

/** The clock, the log, the locks and the watchdog of one node's CRM or LRM in Proxmox's simulator (spec 75 §8.2 to §8.4). */
final class ReplayDaemon implements HaClock, HaLog, Locks, Watchdog {
    /** One opening of a watchdog, which stays if its daemon ends without closing it. */
    static final class Timer {
        long updatedAt;
    }

    final List<Timer> timers = new ArrayList<>();
    long now;

    private final Hardware hardware;
    private final ReplayView view;
    private final String id;

    ReplayDaemon(Hardware hardware, Hardware.Machine machine, String kind) {
        this.hardware = hardware;
        view = new ReplayView(hardware, machine);
        id = machine.name + "/" + kind;
    }

    HaEnvironment environment(HaPolicy policy, RandomSource random) {
        return new HaEnvironment(
                policy, view, new ReplayStore(hardware, view.machine()), this, this, this, this, random);
    }

    @Override
    public long monotonicMillis() {
        return now * 1000;
    }

    @Override
    public long epochSeconds() {
        return now;
    }

    @Override
    public void sleep(long millis) {
        // Sleeping takes no simulated time.
    }

    @Override
    public void log(Level level, String message) {
        String word = level == Level.ERROR ? "err" : level.word().substring(0, 4);
        // Proxmox passes the text of this one line where the level belongs.
        hardware.log(message.startsWith("Restarting LRM in maintenance mode") ? "\n\t  " : word, now, id, message);
    }

    @Override
    public void event(HaEvent event) {
        // Proxmox has no events.
    }

    @Override
    public void notifyFencing(String node, boolean succeeded, String text) {
        hardware.log("emai", now, id, (succeeded ? "SUCCEED: " : "FENCE: ") + text);
    }

    private boolean isExpired(Hardware.Lock lock) {
        return (now - lock.time()) * 1000 > HaTimes.LOCK_LIFETIME;
    }

    @Override
    public Outcome take(String name) {
        Hardware.Lock lock = hardware.locks.get(name);
        boolean young = lock != null && !isExpired(lock);
        if (!view.isQuorate() || (lock != null && young && !lock.node().equals(view.localNode()))) {
            return Outcome.REFUSED;
        }
        hardware.locks.put(name, new Hardware.Lock(view.localNode(), now));
        if (!young) {
            info("got lock '" + name + "'");
        }
        return young ? Outcome.RENEWED : Outcome.ACQUIRED;
    }

    @Override
    public boolean release(String name) {
        Hardware.Lock lock = hardware.locks.get(name);
        return view.isQuorate()
                && lock != null
                && (isExpired(lock) || (lock.node().equals(view.localNode()) && hardware.locks.remove(name, lock)));
    }

    @Override
    public void remove(String name) {
        hardware.locks.remove(name);
    }

    @Override
    public OptionalLong stamp(String name) {
        Hardware.Lock lock = hardware.locks.get(name);
        return lock == null ? OptionalLong.empty() : OptionalLong.of(lock.time());
    }

    @Override
    public boolean isAvailable() {
        return true;
    }

    @Override
    public void open() {
        timers.add(new Timer());
        update(0);
    }

    @Override
    public void update(long sinceMillis) {
        timers.getLast().updatedAt = hardware.now;
    }

    @Override
    public void close() {
        timers.removeLast();
    }
}

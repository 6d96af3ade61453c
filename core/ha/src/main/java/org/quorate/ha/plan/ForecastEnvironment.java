package org.quorate.ha.plan;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.base.log.Level;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.ha.spi.ClusterView;
import org.quorate.ha.spi.HaClock;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.HaLog;
import org.quorate.ha.spi.Locks;
import org.quorate.ha.spi.Watchdog;

/** The surroundings of a master in a forecast. Changes stay in memory, time does not pass, no node can be fenced, and nothing is logged. */
final class ForecastEnvironment implements ClusterFileSystem, Locks, Watchdog, HaClock, HaLog {
    private static final Pattern GUEST_FILE = Pattern.compile("nodes/([^/]+)/(qemu-server|lxc)/(\\d+)\\.conf");

    private final Function<String, Optional<String>> original;
    private final ClusterView view;
    private final Map<String, Optional<String>> changed = new HashMap<>();
    private final Map<String, String> homes;

    ForecastEnvironment(Function<String, Optional<String>> original, ClusterView view) {
        this.original = original;
        homes = new HashMap<>(view.guestHomes());
        this.view = new FixedClusterView(view.localNode(), view.members(), homes, view::loadFigures);
    }

    /** Returns the master's view, in which the guests follow the moves of the forecast. */
    ClusterView view() {
        return view;
    }

    void moveHome(String sid, String node) {
        homes.replace(sid, node);
    }

    @Override
    public Optional<String> read(String path) {
        return changed.computeIfAbsent(path, original);
    }

    @Override
    public void write(String path, String content) {
        changed.put(path, Optional.of(content));
    }

    @Override
    public void rename(String from, String to) {
        Matcher guest = GUEST_FILE.matcher(to);
        if (guest.matches()) {
            moveHome((guest.group(2).equals("lxc") ? "ct:" : "vm:") + guest.group(3), guest.group(1));
        }
    }

    @Override
    public void delete(String path) {
        changed.put(path, Optional.empty());
    }

    @Override
    public boolean createDirectory(String path) {
        return true;
    }

    @Override
    public OptionalLong modificationTime(String path) {
        return OptionalLong.empty();
    }

    @Override
    public void setModificationTime(String path, long seconds) {}

    @Override
    public Outcome take(String name) {
        return Outcome.REFUSED;
    }

    @Override
    public boolean release(String name) {
        return false;
    }

    @Override
    public OptionalLong stamp(String name) {
        return OptionalLong.empty();
    }

    @Override
    public boolean isAvailable() {
        return false;
    }

    @Override
    public void open() {}

    @Override
    public void update(long sinceMillis) {}

    @Override
    public void close() {}

    @Override
    public long monotonicMillis() {
        return 0;
    }

    @Override
    public long epochSeconds() {
        return 0;
    }

    @Override
    public void sleep(long millis) {}

    @Override
    public void log(Level level, String message) {}

    @Override
    public void event(HaEvent event) {}

    @Override
    public void notifyFencing(String node, boolean succeeded, String text) {}
}

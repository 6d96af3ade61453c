package org.quorate.ha.daemons.linux;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.host.SharedStorageScan;

/** Answers from the last scan for shared storage, and repeats that in the background. One thread at a time may call it. */
final class SharedStorageWatch {
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private final SharedStorageScan scan;
    private final Consumer<String> warnings;

    private volatile Map<String, String> found = Map.of();
    private @Nullable Thread scanner;
    private Set<String> scanned = Set.of();
    private long scannedAt;

    SharedStorageWatch(SharedStorageScan scan, Consumer<String> warnings) {
        this.scan = scan;
        this.warnings = warnings;
    }

    SortedMap<String, String> of(Set<String> sids) {
        boolean isDue = !scanned.containsAll(sids) || System.nanoTime() - scannedAt > INTERVAL.toNanos();
        if (isDue && !sids.isEmpty() && (scanner == null || !scanner.isAlive())) {
            Set<String> wanted = Set.copyOf(sids);
            scanned = wanted;
            scannedAt = System.nanoTime();
            scanner = Thread.ofPlatform().daemon().name("shared storage").start(() -> refresh(wanted));
        }
        SortedMap<String, String> known = new TreeMap<>(found);
        known.keySet().retainAll(sids);
        return known;
    }

    private void refresh(Set<String> sids) {
        try {
            found = scan.find(sids);
        } catch (IOException e) {
            warnings.accept("cannot find out which services use shared storage - " + e);
        }
    }
}

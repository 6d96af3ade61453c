package org.quorate.qdevice.daemons;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.quorate.client.ClusterException;
import org.quorate.client.ClusterMap;
import org.quorate.client.Subscription;
import org.quorate.qdevice.device.QdeviceSettings;

/**
 * Watches corosync's cmap. A separate thread reads it, because corosync answers no such request while its ring waits
 * for the device.
 */
final class CmapConfigWatcher {
    private static final String RELOADING = "config.totemconfig_reload_in_progress";

    private final ClusterMap map;
    private final Semaphore changes = new Semaphore(0);

    CmapConfigWatcher(ClusterMap map) {
        this.map = map;
        for (String prefix : List.of(RELOADING, "nodelist.", "quorum.", "logging.")) {
            Subscription _ = map.trackPrefix(prefix, (_, _, _) -> changes.release());
        }
    }

    /**
     * Reads the values until two passes agree. A reload can happen during a pass, and a partial node list would look
     * like a smaller cluster.
     */
    Map<String, String> read() {
        Map<String, String> before = Map.of();
        while (true) {
            Map<String, String> values = new TreeMap<>();
            QdeviceSettings.PREFIXES.forEach(
                    prefix -> map.entries(prefix).forEach((key, value) -> values.put(key, value.text())));
            if (values.equals(before)) {
                return values;
            }
            before = values;
        }
    }

    void follow(Consumer<Map<String, String>> news, Consumer<ClusterException> end) {
        Thread.ofPlatform().daemon().name("map").start(() -> {
            try {
                while (true) {
                    changes.acquireUninterruptibly();
                    changes.drainPermits();
                    if (map.get(RELOADING)
                            .filter(value -> value.text().equals("1"))
                            .isEmpty()) {
                        news.accept(read());
                    }
                }
            } catch (ClusterException e) {
                end.accept(e);
            }
        });
    }
}

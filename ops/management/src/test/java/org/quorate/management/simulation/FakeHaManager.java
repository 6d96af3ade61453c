package org.quorate.management.simulation;

import java.io.IOException;
import java.nio.file.Path;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.status.GuardState;
import org.quorate.ha.store.PveStore;
import org.quorate.management.host.EtcPve;

/** The HA manager of a simulated machine. Like the real one, it keeps the name with which it has started. */
final class FakeHaManager {
    static final String UNIT = "quorate-ha";
    static final String BOOT_ID = "/proc/sys/kernel/random/boot_id";
    static final Path RESOURCES = EtcPve.ROOT.resolve(SectionFormat.RESOURCES.path());

    private final FakeNode node;

    /** The name under which the manager runs, or empty if it is stopped. */
    private String name = "";

    private boolean isStoppedOnPurpose;

    FakeHaManager(FakeNode node) {
        this.node = node;
    }

    String name() {
        return name;
    }

    /** The manager exits at once if the cluster has no resource. */
    void start() {
        isStoppedOnPurpose = false;
        if (name.isEmpty() && !node.files.content(RESOURCES).isEmpty()) {
            name = node.hostName;
        }
    }

    void stop() {
        name = "";
        isStoppedOnPurpose = true;
    }

    /** Stands in for quorate-api, which starts the manager when the first resource appears. */
    void autostart() {
        if (!isStoppedOnPurpose) {
            start();
        }
    }

    /** Writes lrm_status if it is missing. The real manager does that every few seconds, so this follows every call of a command. */
    void report() {
        if (name.isEmpty() || !node.pmxcfs.isWritable()) {
            return;
        }
        Path file = EtcPve.ROOT.resolve(PveStore.lrmStatusPath(name));
        if (node.files.content(RESOURCES).isEmpty()) {
            name = "";
        } else if (node.files.content(file).isEmpty()) {
            try {
                node.files.createParents(file);
                node.files.write(file, status(GuardState.LEASED));
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        }
    }

    String status(GuardState state) {
        return """
                {"state": "active", "mode": "active", "timestamp": 1, "quorate": {"guard": "%s", "watchdog": 1, "boot": "%s"}}""".formatted(state.word(), node.files.content(Path.of(BOOT_ID)));
    }
}

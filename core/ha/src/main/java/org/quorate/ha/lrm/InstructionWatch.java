package org.quorate.ha.lrm;

import java.util.ArrayList;
import java.util.List;
import org.quorate.ha.HaException;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.RunState;
import org.quorate.ha.store.FileWatch;
import org.quorate.ha.store.PveStore;

/** Notices between two rounds that the master has new work for this node. */
final class InstructionWatch {
    private final HaEnvironment env;
    private final FileWatch files;
    private final HealthMonitor health;
    private List<String> handled = List.of();

    InstructionWatch(HaEnvironment env, HealthMonitor health) {
        this.env = env;
        this.health = health;
        files = new FileWatch(env);
    }

    /** Notes the status with which a round begins. */
    void noteHandled(ManagerStatus status) {
        handled = instructions(status);
    }

    boolean hasNews() {
        try {
            return files.mayHaveChanged(PveStore.MANAGER_STATUS)
                    && !instructions(env.store().readManagerStatus()).equals(handled);
        } catch (HaException unreadable) {
            // The next round reports this.
            return false;
        }
    }

    /** Most uids are left out, because the master renews them all the time. */
    private List<String> instructions(ManagerStatus status) {
        String node = env.node();
        List<String> all = new ArrayList<>();
        all.add(status.requestsFencingOf(node) + " " + status.isMaintenanceRequested(node) + " " + status.disarm + " "
                + status.isRebuilding);
        status.services.forEach((sid, entry) -> {
            if (entry.node.equals(node) || node.equals(entry.target) || entry.runState == RunState.PROBING) {
                all.add(sid + " " + entry.state + " " + entry.node + " " + entry.token);
            }
            if (health.owesResult(sid, entry)) {
                all.add(entry.uid);
            }
            if (entry.cleanups != 0) {
                all.add(sid + " " + entry.cleanups);
            }
        });
        return all;
    }
}

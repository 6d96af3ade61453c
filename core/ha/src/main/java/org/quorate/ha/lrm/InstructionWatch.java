package org.quorate.ha.lrm;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.quorate.ha.HaException;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.status.Custody;
import org.quorate.ha.status.ManagerStatus;

/** Notices between two rounds that the master has new work for this node. */
final class InstructionWatch {
    /** The time of a file has whole seconds, so it does not show a second write within one. */
    private static final long REREAD_MILLIS = 1500;

    private final HaEnvironment env;
    private List<String> handled = List.of();
    private OptionalLong written = OptionalLong.empty();
    private long rereadUntil;

    InstructionWatch(HaEnvironment env) {
        this.env = env;
    }

    /** Notes the status with which a round begins. */
    void noteHandled(ManagerStatus status) {
        handled = instructions(status);
    }

    boolean hasNews() {
        try {
            OptionalLong time = env.store().managerStatusTime();
            long now = env.clock().monotonicMillis();
            if (!time.equals(written)) {
                written = time;
                rereadUntil = now + REREAD_MILLIS;
            }
            return now <= rereadUntil
                    && !instructions(env.store().readManagerStatus()).equals(handled);
        } catch (HaException unreadable) {
            // The next round reports this.
            return false;
        }
    }

    /** The uids are left out, because the master renews them all the time. */
    private List<String> instructions(ManagerStatus status) {
        String node = env.node();
        List<String> all = new ArrayList<>();
        all.add(status.requestsFencingOf(node) + " " + status.isMaintenanceRequested(node) + " " + status.disarm + " "
                + status.isRebuilding);
        status.services.forEach((sid, entry) -> {
            if (entry.node.equals(node) || node.equals(entry.target) || entry.custody == Custody.PROBING) {
                all.add(sid + " " + entry.state + " " + entry.node + " " + entry.token);
            }
        });
        return all;
    }
}

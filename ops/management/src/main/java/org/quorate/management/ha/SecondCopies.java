package org.quorate.management.ha;

import java.util.ArrayList;
import java.util.List;
import org.quorate.ha.status.GuardReport;

/** Warns of services that run on a node to which the master has not given them. */
final class SecondCopies {
    private SecondCopies() {}

    static List<String> warnings(HaSnapshot snapshot) {
        List<String> warnings = new ArrayList<>();
        snapshot.lrms().forEach((node, lrm) -> {
            GuardReport guard = lrm.guard();
            if (guard != null && FencingAdvice.isReporting(snapshot, node)) {
                guard.strays()
                        .owners(node, snapshot.status())
                        .forEach((sid, owner) -> warnings.add("A second copy of " + sid + " runs on " + node
                                + ", although the service belongs to " + owner
                                + ". If it is not stopped within 20 s, see"
                                + " 'journalctl -u quorate-ha' on " + node + '.'));
            }
        });
        return warnings;
    }
}

package org.quorate.management.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.quorate.ha.status.ManagerStatusJson;
import org.quorate.ha.status.OffConfirmationsJson;
import org.quorate.ha.store.PveStore;
import org.quorate.management.host.EtcPve;

/**
 * Checks the invariant that HA services stay managed: a manager runs only under the name of its machine, the node of each service
 * stays in corosync.conf and keeps its manager, and no running node is confirmed to be off.
 */
final class HaChecker {
    private HaChecker() {}

    /** Checks what the node's own files say. */
    static void check(FakeNode node) {
        if (!node.pmxcfs.isWritable()
                || node.files.content(FakeHaManager.RESOURCES).isEmpty()) {
            return;
        }
        assertThat(node.ha.name())
                .as("the name of the HA manager of %s", node.label)
                .isIn("", node.hostName);
        String conf = node.files.content(EtcPve.COROSYNC_CONF);
        ManagerStatusJson.parse(node.files.content(EtcPve.ROOT.resolve(PveStore.MANAGER_STATUS)))
                .services
                .forEach((sid, entry) -> {
                    if (node.pmxcfs.isInClusterMode()) {
                        assertThat(conf).as("the node list, for %s", sid).contains("name: " + entry.node + '\n');
                    } else {
                        assertThat(entry.node).as("the node of %s", sid).isEqualTo(node.hostName);
                    }
                    if (entry.node.equals(node.label)) {
                        assertThat(node.ha.name())
                                .as("the HA manager of %s", sid)
                                .isEqualTo(entry.node);
                    }
                });
        assertThat(confirmedOff(node))
                .as("the nodes that are confirmed off")
                .noneMatch(label -> node.cluster.node(label).isOn);
    }

    static Set<String> confirmedOff(FakeNode node) {
        return OffConfirmationsJson.parse(node.files.content(EtcPve.ROOT.resolve(PveStore.CONFIRMATIONS)))
                .keySet();
    }
}

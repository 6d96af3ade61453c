package org.quorate.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.RespondingNode;

/** Tests when the preflight runs for the master. No node answers, so the stored objections must stay. */
class ObjectionPublisherTest {
    private static final String FILE = "/etc/pve/ha/objections";

    private final FakeService node;
    private final ObjectionPublisher publisher;
    private int collections;
    private long requests;

    ObjectionPublisherTest(@TempDir Path root) throws IOException, ReflectiveOperationException {
        node = new FakeService(root);
        ClusterFacts silent =
                new ClusterFacts(new RespondingNode(1, "n1", NodeFacts.unknown("n1", 0, "not asked")), List.of(), null);
        publisher = new ObjectionPublisher(
                node.host,
                _ -> {
                    collections++;
                    return silent;
                },
                () -> requests);
        node.put(FILE, "vm:100 n2\n");
        setMembers(1);
        setStatus("n1", "n1");
    }

    private void setMembers(int isThirdOnline) throws IOException {
        node.put("/etc/pve/.members", """
                {"nodename": "n1", "version": 1, "cluster": {"name": "c", "version": 1, "nodes": 3, "quorate": 1},
                "nodelist": {"n1": {"id": 1, "online": 1}, "n2": {"id": 2, "online": 1}, "n3": {"id": 3, "online": %d}}}
                """.formatted(isThirdOnline));
    }

    private void setStatus(String master, String home) throws IOException {
        node.put("/etc/pve/ha/manager_status", """
                {"master_node": "%s", "quorate": {},
                "service_status": {"vm:100": {"node": "%s", "state": "started", "uid": "u"}}}
                """.formatted(master, home));
    }

    private int collectionsIn(int minutes) throws IOException {
        String stored = node.text(FILE);
        collections = 0;
        for (int second = 0; second < 60 * minutes; second += 2) {
            node.pause(Duration.ofSeconds(2));
            publisher.run();
        }
        assertThat(node.text(FILE)).isEqualTo(stored);
        return collections;
    }

    @Test
    void anIdleClusterIsExaminedEveryTenMinutesAndTwiceAfterAMoveOrARequest() throws IOException {
        assertThat(collectionsIn(25)).isEqualTo(4);
        setStatus("n1", "n3");
        assertThat(collectionsIn(1)).isOne();
        assertThat(collectionsIn(5)).isOne();
        requests++;
        assertThat(collectionsIn(5)).isEqualTo(2);
    }

    @Test
    void onlyTheMasterAsksAlsoWithTwoMembers() throws IOException {
        setStatus("n2", "n1");
        assertThat(collectionsIn(11)).isZero();
        setStatus("n1", "n1");
        setMembers(0);
        node.put(FILE, "");
        assertThat(collectionsIn(1)).isOne();
    }

    @Test
    void aFaultThatCanHoldARecoveryIsExaminedEveryMinute() throws IOException {
        node.put(FILE, "replica vm:100 n1 n2 1 it is old\n");
        assertThat(collectionsIn(5)).isEqualTo(5);
    }

    @Test
    void nothingIsExaminedForProxmoxsMaster() throws IOException {
        String status = "/etc/pve/ha/manager_status";
        node.put(status, node.text(status).replace("\"quorate\": {},", ""));
        node.put(FILE, "");
        assertThat(collectionsIn(11)).isZero();
    }
}

package org.quorate.management.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.management.simulation.OperationScenarios.add;
import static org.quorate.management.simulation.OperationScenarios.address;
import static org.quorate.management.simulation.OperationScenarios.after;
import static org.quorate.management.simulation.OperationScenarios.delnode;
import static org.quorate.management.simulation.OperationScenarios.on;
import static org.quorate.management.simulation.OperationScenarios.rename;
import static org.quorate.management.simulation.OperationScenarios.withMachine;
import static org.quorate.management.simulation.OperationScenarios.write;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.config.file.ConfDocument;
import org.quorate.management.change.ClusterLeave;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.host.CorosyncConfTransaction;
import org.quorate.management.host.EtcPve;
import org.quorate.management.simulation.OperationScenario.Operation;

/** What Quorate does not know in Proxmox's files survives the operations that rewrite, move or copy them. */
class UnknownContentTest {
    private static final FakeCluster TWO = withMachine(
            after(
                    withMachine(after(OperationScenarios.firstMachine(), OperationScenarios.create()), "b", "b", 2),
                    add("b")),
            "c",
            "c",
            3);

    /** The lone surrogate stands for a byte that is not UTF-8. */
    private static final String GUEST = "#caf\udce9\r\nmeta: uid=abc,future=1\nfuture: 1\n\n[special:future]\nx: y";

    private static final Map<String, String> SHARED = Map.of(
            "datacenter.cfg",
            """

            next-id: enforce=1,lower=500,unique=1
            token-policy: max-lifetime=3600,require-privilege-separation=1
            future: a=1
            migration: secure,future=1
            """,
            "storage.cfg",
            "future: x\n\tnodes b\n\tfuture 1\n",
            "replication.cfg",
            "local: 100-0\n\ttarget c\n\tfuture 1\n",
            "user.cfg",
            "pool:web::::net1:\n",
            "virtual-guest/used-guest-ids",
            "500-510\n",
            "future/file.cfg",
            "x");

    private static String file(FakeCluster cluster, String label, String name) throws Exception {
        return cluster.node(label).inspector().files().text(EtcPve.ROOT.resolve(name));
    }

    private static Operation edit(CorosyncConfTransaction.Edit edit) {
        return on("a", (host, operator) -> {
            try (CorosyncConfTransaction change = CorosyncConfTransaction.begin(host, operator)) {
                EditableCorosyncConf _ = change.publish(edit);
            }
        });
    }

    private static FakeCluster afterChanges(FakeCluster start) {
        start.addName("second", start.node("b"));
        return after(
                start,
                add("c"),
                rename("b", "second"),
                address(change -> change.move(1, Map.of("a", "10.0.2.1"))),
                OperationScenarios.rotateAuthkey("a"),
                OperationScenarios.updatecerts(),
                delnode("c"));
    }

    @Test
    void corosyncConfKeepsUnknownKeysAndSections() throws Exception {
        FakeCluster changed = afterChanges(after(TWO, edit(conf -> {
            conf.root().addSection("future").set("in_future", "1");
            conf.setTotem("in_totem", "2");
            conf.sections("nodelist", "node").getLast().set("in_node", "3");
            ConfDocument.Section link = conf.sections("totem", "interface").getLast();
            link.set("in_link", "4");
            link.addSection("future").set("below_link", "5");
        })));
        assertThat(file(changed, "a", "corosync.conf"))
                .contains("in_future: 1", "in_totem: 2", "in_node: 3", "in_link: 4", "below_link: 5", "10.0.2.1");
    }

    @Test
    void theSshListsKeepLinesOfUnknownKinds() throws Exception {
        String keys = "# a note\nfuture=\"1\" ssh-future AAAAx someone\n";
        String hosts = "@future *.example.org ssh-future AAAAy\n|2|salt|hash ssh-rsa AAAAz\n";
        FakeCluster changed = afterChanges(after(
                TWO,
                write("a", "priv/authorized_keys", keys + file(TWO, "a", "priv/authorized_keys")),
                write("a", "priv/known_hosts", hosts + file(TWO, "a", "priv/known_hosts"))));
        assertThat(file(changed, "a", "priv/authorized_keys")).startsWith(keys).contains("root@second");
        assertThat(file(changed, "a", "priv/known_hosts")).startsWith(hosts).contains("second,");
    }

    @Test
    void otherFilesKeepEveryByteThroughAJoinARenameAndALeave() throws Exception {
        FakeCluster cluster = after(
                TWO,
                write("c", "nodes/c/lxc/300.conf", GUEST),
                add("c", "force", "1"),
                write("b", "nodes/b/qemu-server/100.conf", GUEST),
                each -> SHARED.entrySet().stream()
                        .allMatch(file ->
                                write("a", file.getKey(), file.getValue()).run(each)));
        cluster.addName("second", cluster.node("b"));
        FakeCluster left = after(
                cluster,
                rename("b", "second"),
                on("b", (host, operator) -> new ClusterLeave(host).run(true, operator)));

        assertThat(file(left, "a", "nodes/c/lxc/300.conf")).isEqualTo(GUEST);
        assertThat(file(left, "b", "nodes/second/qemu-server/100.conf")).isEqualTo(GUEST);
        for (Map.Entry<String, String> shared : SHARED.entrySet()) {
            assertThat(file(left, "a", shared.getKey())).isEqualTo(shared.getValue());
            assertThat(file(left, "b", shared.getKey())).isEqualTo(shared.getValue());
        }
    }
}

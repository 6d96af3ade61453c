package org.quorate.clusterfs.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;

/** Only writes that change no state of HA may wait for their sync. */
class HeartbeatFilterTest {
    private static final Stamp STAMP = new Stamp(1, 1000, 0);
    private static final String LRM = "nodes/n1/lrm_status";
    private static final String MANAGER = "ha/manager_status";

    private final HeartbeatFilter filter = new HeartbeatFilter();
    private final WalRecordBuilder records = new WalRecordBuilder(List.of());
    private final Tree tree;
    private boolean areAllHeartbeats;

    HeartbeatFilterTest() throws StoreException {
        tree = Tree.create(this::store, LogSink.NONE, STAMP);
        for (String directory : List.of("ha", "nodes", "nodes/n1", "priv", "priv/lock")) {
            assertThat(isHeartbeat(new Operation.MakeDirectory(TreePath.of(directory))))
                    .isFalse();
        }
    }

    private void store(Change change) {
        ChangeRecord record = records.record(change, ChangeRecord.Kind.OPERATION);
        areAllHeartbeats &= filter.isHeartbeat(change, record, records::entry);
        records.made(change, record);
    }

    private boolean isHeartbeat(Operation... operations) {
        areAllHeartbeats = true;
        for (Operation operation : operations) {
            assertThat(tree.apply(operation, STAMP).errno()).isNull();
        }
        return areAllHeartbeats;
    }

    private boolean isHeartbeat(String path, String json) {
        TreePath temporary = TreePath.of(path + ".tmp.812");
        return isHeartbeat(
                new Operation.Create(temporary),
                new Operation.Write(temporary, 0, json.replace('\'', '"').getBytes(UTF_8), false),
                new Operation.Rename(temporary, TreePath.of(path)));
    }

    @Test
    void timesResultsAndTheOrderOfMembersAreNoState() {
        assertThat(isHeartbeat(LRM, "{'timestamp':1,'state':'active','results':{}}"))
                .as("the first")
                .isFalse();
        assertThat(isHeartbeat(LRM, "{'results':{'j\\'}':{'exit_code':0}},'state':'active','timestamp':2}"))
                .isTrue();
        assertThat(isHeartbeat(LRM, "{'results':{},'state':'lost_agent_lock','timestamp':3}"))
                .isFalse();
        assertThat(isHeartbeat(new Operation.Delete(TreePath.of(LRM)))).isFalse();
    }

    @Test
    void promisesTermsAndLeaseExtensionsAreState() {
        String status = "{'quorate':{'guard':'%s','check':%d,'seen':[%d,%d],'lease':{'extended':%d}}}";
        assertThat(isHeartbeat(LRM, status.formatted("released", 1, 7, 1, 0))).isFalse();
        assertThat(isHeartbeat(LRM, status.formatted("released", 2, 7, 2, 0))).isTrue();
        assertThat(isHeartbeat(LRM, status.formatted("armed", 2, 7, 2, 0))).isFalse();
        assertThat(isHeartbeat(LRM, status.formatted("armed", 2, 8, 2, 0))).isFalse();
        assertThat(isHeartbeat(LRM, status.formatted("armed", 2, 8, 2, 5))).isFalse();
    }

    @Test
    void theMeasuredImbalanceIsNoState() {
        assertThat(isHeartbeat(MANAGER, "{'master_node':'n1','imbalance':0.2531}"))
                .isFalse();
        assertThat(isHeartbeat(MANAGER, "{'master_node':'n1','imbalance':2.1E-7}"))
                .isTrue();
    }

    @Test
    void theMastersDraftIsJudgedWhenItIsRenamed() {
        String status = "{'service_status':{'vm:100':{'node':'%s','uid':'%s'},'vm:101':{'node':'%s'}}}";
        String draft = MANAGER + ".draft.n1";
        Operation publish = new Operation.Rename(TreePath.of(draft), TreePath.of(MANAGER));
        assertThat(isHeartbeat(MANAGER, status.formatted("n1", "a", "n2"))).isFalse();
        assertThat(isHeartbeat(draft, status.formatted("n1", "b", "n2"))).isTrue();
        assertThat(isHeartbeat(publish)).isTrue();
        assertThat(isHeartbeat(draft, status.formatted("n2", "b", "n1"))).isTrue();
        assertThat(isHeartbeat(publish)).as("two services swap their nodes").isFalse();
    }

    @Test
    void commandsAndConfigurationAreNeverHeartbeats() {
        assertThat(isHeartbeat("ha/crm_commands", "stop vm:100 0")).isFalse();
        assertThat(isHeartbeat("ha/crm_commands", "")).isFalse();
        assertThat(isHeartbeat("ha/crm_commands", ""))
                .as("the empty queue is emptied again")
                .isTrue();
        assertThat(isHeartbeat("ha/resources.cfg", "")).isFalse();
        assertThat(isHeartbeat("ha/resources.cfg", "")).isFalse();
        assertThat(isHeartbeat(new Operation.Rename(TreePath.of("ha/resources.cfg"), TreePath.of(LRM + ".tmp.1"))))
                .isFalse();
    }

    @Test
    void aLockIsTakenAndReleasedPromptly() {
        TreePath lock = TreePath.of("priv/lock/ha_agent_n1_lock");
        assertThat(isHeartbeat(new Operation.MakeDirectory(lock))).isFalse();
        assertThat(isHeartbeat(new Operation.SetMtime(lock, 1010))).isTrue();
        assertThat(isHeartbeat(new Operation.Delete(lock))).isFalse();
    }

    @Test
    void theConfigurationLockIsReleasedPromptlyIfSomethingChangedUnderIt() {
        TreePath lock = TreePath.of("priv/lock/domain-ha");
        assertThat(isHeartbeat(new Operation.MakeDirectory(lock), new Operation.Delete(lock)))
                .isTrue();
        assertThat(isHeartbeat(new Operation.MakeDirectory(lock))).isTrue();
        assertThat(isHeartbeat("ha/resources.cfg", "vm: 100")).isFalse();
        assertThat(isHeartbeat(new Operation.Delete(lock))).isFalse();
    }

    @Test
    void aMalformedStatusDiffersFromAValidOne() {
        for (String malformed : List.of("", "text", "{'state", "{'state':'\\", "{'a':" + "[".repeat(100_000))) {
            assertThat(isHeartbeat(LRM, "{'state':'active'}")).isFalse();
            assertThat(isHeartbeat(LRM, malformed)).isFalse();
        }
    }
}

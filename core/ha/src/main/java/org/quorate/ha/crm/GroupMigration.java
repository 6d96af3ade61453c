package org.quorate.ha.crm;

import org.quorate.ha.HaException;
import org.quorate.ha.PveManagerVersion;
import org.quorate.ha.config.Groups;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.HaLog;
import org.quorate.ha.status.LrmMode;
import org.quorate.ha.status.LrmState;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.NodeState;

/** Converts groups.cfg into rules for good, once every node understands rules (spec 75 §4.3). */
final class GroupMigration {
    private static final int RETRY_ROUNDS = 6;
    private static final String FIRST_VERSION = "9.0.0~16";

    private final HaEnvironment env;
    private final ManagerStatus status;
    private int roundsToWait = RETRY_ROUNDS / 2;

    GroupMigration(HaEnvironment env, ManagerStatus status) {
        this.env = env;
        this.status = status;
    }

    void round() {
        Groups groups = env.store().readGroups();
        if (groups.file().sections().isEmpty() || --roundsToWait > 0) {
            return;
        }
        roundsToWait = RETRY_ROUNDS;
        HaLog log = env.log();
        log.notice("start ha group migration...");
        try {
            require(env.view().isQuorate(), "cluster is not quorate");
            require(!status.nodes.isEmpty(), "node list is empty");
            status.nodes.forEach(this::requireReady);
            env.store().addRulesOf(groups);
            progress("migration to rules config successful");
            env.store().ungroupResources(groups);
            progress("migration to resources config successful");
            env.store().deleteGroups();
            progress("group config deletion successful");
            log.notice("ha groups migration successful");
        } catch (HaException obstacle) {
            log.error("abort ha groups migration: " + obstacle.getMessage());
            log.error("ha groups migration failed");
            log.notice("retry ha groups migration in " + RETRY_ROUNDS + " rounds (~ 60 seconds)");
        }
    }

    private void requireReady(String node, NodeState state) {
        progress("node '" + node + "' is in state '" + state.word() + "'");
        require(state == NodeState.ONLINE, "node '" + node + "' is not online");
        LrmStatus lrm = env.store().readLrmStatus(node);
        LrmState lrmState = lrm.state();
        LrmMode mode = lrm.mode();
        if (lrmState == null || mode == null) {
            throw new HaException("could not retrieve state for lrm '" + node + "'");
        }
        progress("lrm '" + node + "' is in state '" + lrmState.word() + "' and mode '" + mode.word() + "'");
        boolean idle = lrmState == LrmState.WAIT_FOR_AGENT_LOCK && status.activeServicesOf(node) == 0;
        require(lrmState == LrmState.ACTIVE || idle, "lrm '" + node + "' is not in state 'active' or 'idle'");
        require(mode == LrmMode.ACTIVE, "lrm '" + node + "' is not in mode 'active'");
        String version = env.view()
                .version(node)
                .orElseThrow(() -> new HaException("could not retrieve version from node '" + node + "'"));
        progress("node '" + node + "' has version '" + version + "'");
        require(
                !PveManagerVersion.isBelow(version, FIRST_VERSION),
                "node '" + node + "' needs at least pve-manager version '" + FIRST_VERSION + "'");
    }

    private void progress(String message) {
        env.log().notice("ha groups migration: " + message);
    }

    private static void require(boolean condition, String obstacle) {
        if (!condition) {
            throw new HaException(obstacle);
        }
    }
}

package org.quorate.cli.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.cli.ha.HaFixture.NOW;
import static org.quorate.cli.ha.HaFixture.WEB;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.ha.status.FailedMove;
import org.quorate.ha.status.JobResult;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;
import org.quorate.ha.store.PveStore;

/** Failure counts, {@code restart}, {@code cleanup} and {@code --wait}. */
final class HaFailureCommandsTest {
    private final HaFixture ha;

    /** What the master does to the unit web, one round in each pause of the command. */
    private final Deque<Consumer<ServiceEntry>> rounds = new ArrayDeque<>();

    HaFailureCommandsTest(@TempDir Path mount) throws IOException {
        ha = new HaFixture(mount);
        ha.runWebAndDatabase();
        report("node1", "\"count\": 2, \"reason\": \"it has exited\", \"given_up\": 1");
        ha.duringPause = this::playMaster;
    }

    private void report(String node, String failure) throws IOException {
        ha.write(PveStore.lrmStatusPath(node), """
    {"state": "active", "timestamp": %d,
     "quorate": {"guard": "armed", "watchdog": 1, "features": 4, "failures": {"%s": {%s}}}}""".formatted(NOW, WEB, failure));
    }

    private void playMaster() {
        try {
            if (!rounds.isEmpty()) {
                ha.write(PveStore.COMMANDS, "");
                ha.changeEntry(WEB, rounds.remove());
                ha.changeStatus(status -> status.timestamp = NOW - rounds.size());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void statusAndExplainShowTheFailures() throws IOException {
        assertThat(ha.output("status"))
                .contains(WEB + " (node1, started)\n", "warning " + WEB + " has had 2 failures on node1.\n");
        assertThat(ha.output("status --json"))
                .contains("[{\"node\":\"node1\",\"count\":2,\"reason\":\"it has exited\"}]");
        ha.changeEntry(WEB, entry -> entry.isFailing = true);
        assertThat(ha.output("status")).contains(WEB + " (node1, error)");
        assertThat(ha.output("explain " + WEB)).contains("has failed on node1", "2 failures on node1: it has exited");
    }

    @Test
    void commandsThatWouldNotWorkAreRefused() throws IOException {
        report("node2", "\"reason\": \"no carrier\", \"blocked\": 1");
        assertThat(ha.refusal("relocate " + WEB + " node2")).contains("because no carrier");
        ha.changeEntry(WEB, entry -> entry.state = ServiceState.ERROR);
        assertThat(ha.refusal("restart " + WEB)).contains("in the state error");
        ha.output("cleanup " + WEB);
        ha.write(PveStore.lrmStatusPath("node1"), "{\"state\": \"active\", \"timestamp\": " + NOW + "}");
        assertThat(ha.refusal("cleanup " + WEB)).contains("that of Proxmox VE");
        assertThat(ha.read(PveStore.COMMANDS)).isEqualTo("cleanup " + WEB + "\n");
    }

    @Test
    void aMoveIsRefusedIfAPartnerCannotFollow() throws IOException {
        String relocate = "relocate " + HaFixture.DB + " node2";
        ha.output("rules add resource-affinity pair --affinity positive --resources " + WEB + ',' + HaFixture.DB);
        report("node2", "\"reason\": \"no carrier\", \"blocked\": 1");
        assertThat(ha.refusal(relocate)).contains(WEB + "', because no carrier");
        ha.write("ha/quorate-resources.cfg", "systemd: db.service\n\nsystemd: web.service\ntypo\n");
        assertThat(ha.refusal(relocate)).contains("line 4 cannot be read");
    }

    @Test
    void aDryRunOfARestartShowsBothSteps() {
        assertThat(ha.output("restart --dry-run --wait " + WEB)).containsSubsequence("stop on node1", "start on node1");
    }

    @Test
    void aRestartWaitsForTheNewInstance() {
        rounds.add(entry -> {
            entry.restarts++;
            entry.running = false;
        });
        rounds.add(entry -> entry.running = true);
        ha.output("restart --wait " + WEB);
        assertThat(rounds).isEmpty();
    }

    @Test
    void aWaitFailsWithTheService() {
        rounds.add(entry -> {
            entry.node = "node2";
            entry.running = false;
        });
        rounds.add(entry -> entry.isFailing = true);
        assertThat(ha.refusal("relocate " + WEB + " node2 --wait")).contains("has the state 'error' on node2");
    }

    @Test
    void aWaitFailsIfTheMasterDropsTheCommand() {
        rounds.addAll(List.of(_ -> {}, _ -> {}));
        assertThat(ha.refusal("relocate " + WEB + " node2 --wait")).contains("refused or undone");
    }

    @Test
    void aWaitFailsIfAFailingServiceCannotBeStopped() throws IOException {
        ha.changeEntry(WEB, entry -> entry.isFailing = true);
        rounds.addAll(List.of(ServiceEntry::clearParameters, entry -> entry.state = ServiceState.ERROR));
        assertThat(ha.refusal("set " + WEB + " --state stopped --wait-timeout 5"))
                .contains("the service has failed");
    }

    @Test
    void aServiceThatWasDisabledAfterAnErrorIsStoppedOnlyWhenItsNodeSaysSo() throws IOException {
        String disable = "set " + WEB + " --state disabled --wait-timeout 2";
        ha.changeEntry(WEB, entry -> entry.state = ServiceState.STOPPED);
        assertThat(ha.refusal(disable)).contains("within 2 s");
        reportStop(JobResult.FAILURE);
        rounds.addAll(List.of(_ -> {}, _ -> {}));
        assertThat(ha.refusal(disable)).contains("may still run");
        reportStop(JobResult.SUCCESS);
        ha.output(disable);
    }

    private void reportStop(int exitCode) throws IOException {
        ha.write(PveStore.lrmStatusPath("node1"), """
                {"timestamp": %d, "results": {"uid-node1": {"exit_code": %d}},
                 "quorate": {"guard": "armed", "watchdog": 1, "features": 1}}""".formatted(NOW, exitCode));
    }

    @Test
    void aWaitFailsWithAnotherMemberOfTheGroup() throws IOException {
        ha.write(
                "ha/quorate-resources.cfg",
                "systemd: db.service\n\nsystemd: web.service\n\tafter " + HaFixture.DB + "\n");
        rounds.addAll(List.of(entry -> entry.running = false, entry -> entry.isFailing = true));
        ha.duringPause = () -> {
            playMaster();
            try {
                ha.changeEntry(HaFixture.DB, entry -> entry.restarts = 1);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
        assertThat(ha.refusal("restart --wait-timeout 5 " + HaFixture.DB)).contains("has failed: " + WEB);
    }

    @Test
    void aServiceOfADeadNodeDoesNotCountAsStarted() throws IOException {
        ha.setMembers(/* isQuorate= */ true, /* isNode3Online= */ false);
        assertThat(ha.refusal("set " + HaFixture.DB + " --state started --wait-timeout 1"))
                .contains("within 1 s");
    }

    @Test
    void aWaitEndsAtItsTimeout() {
        assertThat(ha.refusal("set " + WEB + " --state stopped --wait-timeout 2"))
                .contains("within 2 s", "'stopping'");
        assertThat(ha.refusal("crm-command node-maintenance enable node1 --wait-timeout 1"))
                .contains("within 1 s");
    }

    @Test
    void aFailedMoveEndsTheWaitAndIsShownWithItsCause() {
        rounds.add(entry -> entry.failedMove = new FailedMove("node2", NOW, 2, "mp0 is local (task UPID:1)"));
        String text = "because its move to node2 has failed: mp0 is local (task UPID:1)";
        assertThat(ha.refusal("crm-command node-maintenance enable node1 --wait"))
                .contains(text);
        assertThat(ha.output("status")).contains("warning " + WEB + " stays on node1, " + text);
        assertThat(ha.output("status --json")).contains(text);
        assertThat(ha.output("explain " + WEB).replaceAll("\\s+", " ")).contains(text, "for another 30 s");
        rounds.add(entry -> entry.failedMove = new FailedMove("node2", NOW + 1, 3, "busy"));
        assertThat(ha.refusal("relocate " + WEB + " node2 --wait")).contains("has failed: busy");
    }

    @Test
    void statusWarnsOfAStaleLock() throws IOException {
        ha.changeStatus(status -> status.services.put("vm:100", new ServiceEntry(ServiceState.STARTED, "node1", "u")));
        ha.write(PveStore.lrmStatusPath("node1"), """
                {"timestamp": %d, "quorate": {"guard": "armed", "guests": {"vm:100": {"stale_lock": "backup"}}}}""".formatted(NOW));
        assertThat(ha.output("status")).contains("vm:100 has the lock 'backup'", "'qm unlock 100' on node1");
    }
}

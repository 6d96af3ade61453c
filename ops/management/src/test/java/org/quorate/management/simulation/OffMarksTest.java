package org.quorate.management.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.management.simulation.OperationScenarios.add;
import static org.quorate.management.simulation.OperationScenarios.after;
import static org.quorate.management.simulation.OperationScenarios.withHaGuest;
import static org.quorate.management.simulation.OperationScenarios.withMachine;
import static org.quorate.management.simulation.RollingScenarios.reboot;
import static org.quorate.management.simulation.RollingScenarios.start;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.quorate.ha.store.PveStore;
import org.quorate.management.change.OffMarks;
import org.quorate.management.change.QdeviceSetup;
import org.quorate.management.conf.NodelistEntry;
import org.quorate.management.host.EtcPve;
import org.quorate.management.rolling.state.RollingState.Status;
import org.quorate.management.simulation.OperationScenario.Operation;

/** Tests the life of the mark of {@code pvecm mark-off}, and what {@code quorate rolling} makes of it. */
class OffMarksTest extends RollingTestBase {
    private static final Path MARK = EtcPve.ROOT.resolve(PveStore.OFF_MARKS).resolve("c");

    private boolean mark(String... words) {
        return cluster.node("a")
                .run((host, console) -> new OffMarks(host).run(OperationScenarios.given(words), console));
    }

    private boolean isMarked() throws IOException {
        return cluster.node("a").files.exists(MARK);
    }

    private void pass(Duration time) {
        cluster.changes++;
        cluster.advance(time);
    }

    @Test
    void aMarkLastsUntilItsNodeHasLeftAndReturned() throws IOException {
        assertThat(mark("node", "c")).isTrue();
        assertThat(cluster.transcript.getLast()).contains("has 2 of 3 votes, and needs 2.");
        pass(Duration.ofMinutes(1));
        assertThat(new OffMarks(cluster.node("a").inspector()).offNodes()).isEmpty();

        cluster.node("c").switchOff();
        cluster.idle();
        assertThat(new OffMarks(cluster.node("a").inspector()).offNodes())
                .map(NodelistEntry::name)
                .containsExactly("c");
        assertThat(cluster.node("a").inspector().ring().votes().expectedVotes()).isEqualTo(3);
        assertThat(cluster.node("a").files.content(EtcPve.ROOT.resolve(PveStore.CONFIRMATIONS)))
                .isEmpty();

        cluster.node("c").boot(true);
        pass(Duration.ofSeconds(2));
        assertThat(isMarked()).isFalse();
    }

    @Test
    void aQuickRebootEndsItAndSoDoesANodeThatNeverLeaves() throws IOException {
        succeeds(mark("node", "c"));
        cluster.node("c").switchOff();
        pass(Duration.ofSeconds(2));
        cluster.node("c").boot(true);
        pass(Duration.ofSeconds(2));
        assertThat(isMarked()).isFalse();

        succeeds(mark("node", "c"));
        pass(Duration.ofMinutes(14));
        assertThat(isMarked()).isTrue();
        pass(Duration.ofMinutes(2));
        assertThat(isMarked()).isFalse();
    }

    @Test
    void undoAndTheRemovalOfTheNodeEndIt() throws IOException {
        refused(mark("node", "x"), "unknown node 'x'");
        cluster.node("c").switchOff();
        succeeds(mark("node", "c"));
        succeeds(mark("node", "c", "undo", "1"));
        assertThat(isMarked()).isFalse();

        succeeds(mark("node", "c"));
        succeeds(OperationScenarios.delnode("c").run(cluster));
        cluster.idle();
        assertThat(isMarked()).isFalse();
    }

    @Test
    void rollingSkipsTheNodeIfTheVotesAllow() {
        cluster.node("c").switchOff();
        succeeds(mark("node", "c"));
        refused(start(cluster, reboot()), "would have 1 of the 2 votes that quorum needs; start c first");

        cluster = withHaGuest(
                after(
                        withMachine(after(withMachine(RollingScenarios.THREE, "d", "d", 4), add("d")), "e", "e", 5),
                        add("e")),
                "a");
        FakeHaMaster.round(cluster);
        cluster.node("c").switchOff();
        refused(start(cluster, reboot()), "node 'c' is not a member");
        succeeds(mark("node", "c"));
        cluster.offOnPurpose.add("c");
        refused(start(cluster, reboot("b", "c")), "node 'c' is off on purpose");
        assertThat(start(cluster, reboot())).as("%s", cluster.transcript).isTrue();
        assertThat(cluster.transcript).contains("a: c is off on purpose, and is skipped.");
        assertThat(state().plan().nodes()).containsExactly("b", "d", "e", "a");
        ends(Status.DONE, "");
    }

    @Test
    void rollingIsRefusedWhereNoHaManagerCouldStop() {
        Operation lastManStanding = OperationScenarios.on(
                "a",
                (host, console) -> new QdeviceSetup(
                                host, OperationScenarios.given("address", FakeCluster.QNETD, "force", "1"), console)
                        .setUp());
        cluster = withHaGuest(after(RollingScenarios.THREE, lastManStanding), "a");
        cluster.node("c").switchOff();
        succeeds(mark("node", "c"));
        refused(start(cluster, reboot()), "without c quorum depends on the QDevice");
    }

    @Test
    void aNodeListsWhatItStartsAtBootAfterEachReloadUnlessItIsAlone() {
        Path list = EtcPve.PRIVATE.resolve("boot-units/a");
        cluster = RollingScenarios.WITH_QDEVICE.copy();
        reload("web.service -.mount\n\ndb.service web.service\n");
        assertThat(cluster.node("b").files.content(list)).isEqualTo("db.service\nweb.service\n");

        cluster.node("b").switchOff();
        reload("web.service\n");
        assertThat(cluster.node("a").files.content(list)).contains("db.service");
        cluster.node("b").boot(true);
        cluster.idle();
        assertThat(cluster.node("b").files.content(list)).isEqualTo("web.service\n");
    }

    /** A restore brings back an old list, and a node that is renamed or added can find that of another machine. */
    @Test
    void aNodeCorrectsAListThatItHasNotWritten() {
        reload("web.service\n");
        write("priv/boot-units/a", "ssh.service\n");
        pass(Duration.ofSeconds(2));
        assertThat(cluster.node("b").files.content(EtcPve.PRIVATE.resolve("boot-units/a")))
                .isEqualTo("web.service\n");
    }

    private void reload(String pulledUnits) {
        FakeNode node = cluster.node("a");
        node.units.answers.put("show *", pulledUnits);
        node.disk.put("/run/systemd", FakeFileEntry.directory("a", cluster.now()));
        pass(Duration.ofSeconds(2));
    }
}

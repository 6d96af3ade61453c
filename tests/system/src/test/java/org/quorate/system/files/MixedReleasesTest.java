package org.quorate.system.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;
import static org.quorate.system.QuorateBuild.CURRENT;

import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.system.InteropTest;
import org.quorate.system.QuorateBuild;
import org.quorate.system.QuorateNode;
import org.quorate.system.RingSettings;
import org.quorate.system.files.NodeFileWorkload.Mode;

/** The daemons and file systems of a cluster are upgraded and downgraded one at a time, while all nodes write and the history is checked. */
@Tag("soak")
class MixedReleasesTest extends InteropTest {
    private static final String OLD_RELEASE = "5ef074ef";

    @AutoClose
    private final FilesCluster cluster = new FilesCluster(
            "mixed-releases",
            RingSettings.steady().withCrypto("nss", "aes256", "sha256"),
            List.of(QUORATE, QUORATE, QUORATE));

    private final CheckedRounds rounds =
            new CheckedRounds(cluster, Long.getLong("interop.seed", 1), line -> note(line));

    @BeforeAll
    static void requireFuse() {
        requireMount();
    }

    @Test
    void everyMixKeepsTheGuaranteesAndNoCallOfAnotherNodeFails() throws Exception {
        QuorateBuild old = QuorateBuild.ofCommit(OLD_RELEASE);
        for (int id : cluster.ids()) {
            daemon(id).use(old);
            cluster.mount(id).process().use(old);
        }
        cluster.start();

        change("a new daemon with an old pmxcfs", 1, CURRENT, this::restartDaemon);
        change("an old daemon with a new pmxcfs", 3, CURRENT, this::restartPmxcfs);
        change("one new node", 2, CURRENT, this::restartBoth);
        change("all new but one daemon", 1, CURRENT, this::restartPmxcfs);
        change("all new, a daemon last", 3, CURRENT, this::restartDaemon);
        change("all new but one pmxcfs", 1, old, this::restartPmxcfs);
        change("all new, a pmxcfs last", 1, CURRENT, this::restartPmxcfs);
        change("back to one old node", 2, old, this::restartBoth);

        rounds.finish();
    }

    private interface Restart {
        void run(int id, QuorateBuild build);
    }

    /** @param mix the state of the cluster after the restart */
    private void change(String mix, int id, QuorateBuild build, Restart restart) {
        note(mix);
        rounds.run(round -> {
            List<Integer> others = round.nodesBut(List.of(id));
            // A burst makes it likely that a change is in flight when the members change.
            round.setMode(List.of(others.getLast()), Mode.WRITE_BURST);
            round.whileHealthy(others, () -> {
                round.pass(200, 400);
                restart.run(id, build);
                cluster.awaitRecovery();
            });
            round.setMode(others, Mode.STEADY);
            round.whileHealthy(cluster.ids(), () -> round.pass(1000, 1500));
            others.forEach(other ->
                    assertThat(cluster.mount(other).failedAttempts()).as(mix).isEmpty());
        });
    }

    private void restartDaemon(int id, QuorateBuild build) {
        daemon(id).shutDown();
        daemon(id).use(build);
        daemon(id).start();
        daemon(id).awaitTakesClients();
    }

    private void restartPmxcfs(int id, QuorateBuild build) {
        cluster.mount(id).stop();
        startPmxcfs(id, build);
    }

    private void restartBoth(int id, QuorateBuild build) {
        cluster.mount(id).stop();
        restartDaemon(id, build);
        startPmxcfs(id, build);
    }

    private void startPmxcfs(int id, QuorateBuild build) {
        cluster.mount(id).process().use(build);
        cluster.mount(id).start();
    }

    private QuorateNode daemon(int id) {
        return (QuorateNode) cluster.ring().node(id);
    }
}

package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;
import static org.quorate.system.NodeImplementation.REAL;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code quorate firewall} with the kernel's packet filter, in the namespace of node 2. Node 3 is not in the
 * nodelist and acts as an outside host.
 */
class FirewallTest extends InteropTest {
    private static final Duration CHANGE = Duration.ofSeconds(60);

    @Test
    void aStrangerIsShutOutTheRingStaysAndTheSwitchTakesRulesBack() {
        RingSettings settings = RingSettings.patient();
        try (Cluster cluster = Cluster.of("firewall", settings, REAL, QUORATE, REAL)) {
            cluster.list(List.of(1, 2), settings);
            ClusterNode guarded = cluster.node(2);
            ClusterNode stranger = cluster.node(3);
            cluster.node(1).start();
            guarded.start();
            cluster.awaitRing(CHANGE, 1, 2);

            assertThat(firewall(guarded, "--apply").exit())
                    .as("without a terminal")
                    .isEqualTo(103);
            assertThat(rules(guarded)).isEmpty();
            Deadline.in(CHANGE).await("the links are seen to stay up", () -> appliesAndWatches(guarded));
            assertThat(firewall(guarded, "--confirm").stdout()).contains("The rules are confirmed");

            assertThat(rules(guarded)).contains("counter packets 0 ");
            Deadline.in(CHANGE).await("the stranger's datagram is dropped", () -> {
                stranger.namespace()
                        .command("bash", "-c", "echo hello >/dev/udp/" + guarded.address() + "/5405")
                        .output();
                return !rules(guarded).contains("counter packets 0 ");
            });
            cluster.awaitRing(CHANGE, 1, 2);

            // The command exits either when the time is over, or when it notices that the rules were reverted.
            assertThat(firewall(guarded, "--apply --yes --revert-after 1 --allow " + stranger.address())
                            .stdout())
                    .contains("The rules are loaded");
            Deadline.in(CHANGE)
                    .await("the former rules are back", () -> !rules(guarded).contains(stranger.address()));
            Deadline.in(CHANGE)
                    .await(
                            "rules and links are as needed",
                            () -> firewall(guarded, "--check").succeeded());

            assertThat(firewall(guarded, "--remove").succeeded()).isTrue();
            assertThat(rules(guarded)).isEmpty();
        }
    }

    /**
     * Applies the rules, and returns whether the command could watch the links. On a busy machine the daemon may answer
     * late, and the command then cannot watch them, or reverts the rules.
     */
    private static boolean appliesAndWatches(ClusterNode node) {
        boolean isWatched =
                firewall(node, "--apply --yes --revert-after 600").stdout().contains("No link went down");
        if (!isWatched) {
            assertThat(firewall(node, "--remove").succeeded()).isTrue();
        }
        return isWatched;
    }

    private static ExternalCommand.Outcome firewall(ClusterNode node, String options) {
        List<String> words = new ArrayList<>(
                JavaCommand.quorate("firewall", "--config", node.config().toString()));
        words.addAll(List.of(options.split(" ", -1)));
        return new ExternalCommand(node.asLocalClient(words)).run((int) CHANGE.toSeconds());
    }

    private static String rules(ClusterNode node) {
        return node.namespace().command("nft", "list", "ruleset").output();
    }
}

package org.quorate.services.votequorum;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.quorate.base.log.Log;
import org.quorate.config.VotingConfig;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapValue;

/** Everything outside votequorum reads the votes through {@link VotingConfig}, so the two must agree. */
class VotingConfigAgreementTest {
    private static final List<CmapValue> ODD_VOTES = List.of(
            CmapValue.u32(0),
            CmapValue.u32(1),
            CmapValue.u32(2),
            CmapValue.u32(300),
            CmapValue.u32(Integer.MAX_VALUE),
            CmapValue.u32(Integer.MIN_VALUE),
            CmapValue.u32(-1),
            CmapValue.u8(5),
            CmapValue.i32(-3),
            CmapValue.string("many"));
    private static final int SEEDS = 2000;

    @Test
    void bothReadTheSameVotesFromRandomConfigurations() {
        int accepted = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int nodes = random.nextInt(1, 14);
            int local = random.nextInt(nodes);
            Cmap map = configuration(random, nodes, local);
            QuorumConfigurationReader.ReadResult read = new QuorumConfigurationReader(map, Log.NONE, false)
                    .read(new QuorumSettings(), new QuorumConfigurationReader.RuntimeState(false, false, 0), () -> 0);
            if (read.usable()) {
                accepted++;
                assertAgreement(VotingConfig.of(map), local, read, "seed " + seed);
            }
        }
        assertThat(accepted).isGreaterThan(SEEDS / 2);
    }

    private static void assertAgreement(
            VotingConfig config, int local, QuorumConfigurationReader.ReadResult read, String seed) {
        assertThat(config.nodes().get(local).cappedVotes()).as(seed).isEqualTo(read.ownVotes());
        assertThat(NodeVoteTable.saturated(config.deviceVotes())).as(seed).isEqualTo(read.deviceVotes());
        assertThat(NodeVoteTable.saturated(config.totalVotes() - config.deviceVotes()))
                .as(seed)
                .isEqualTo(read.listedVotes());
        Map<Integer, Integer> byId = new HashMap<>();
        config.nodesWithId().forEach(node -> byId.put(node.id(), node.cappedVotes()));
        // Votequorum keeps no votes by id if an id is missing or repeated.
        assertThat(read.votesByNode())
                .as(seed)
                .isEqualTo(byId.size() == config.nodes().size() ? byId : Map.of());
    }

    private static Cmap configuration(SplittableRandom random, int nodes, int local) {
        Cmap map = new Cmap();
        int step = random.nextInt(1, 3);
        map.set("nodelist.local_node_pos", CmapValue.u32(local * step));
        for (int i = 0; i < nodes; i++) {
            String node = "nodelist.node." + i * step + '.';
            map.set(node + "name", CmapValue.string("n" + i));
            if (random.nextInt(30) != 0) {
                map.set(node + "nodeid", CmapValue.u32(random.nextInt(-50, 50)));
            }
            maybeSetVotes(random, map, node + "quorum_votes");
        }
        if (random.nextBoolean()) {
            map.set("quorum.device.model", CmapValue.string(random.nextInt(5) == 0 ? "" : "net"));
        }
        maybeSetVotes(random, map, "quorum.device.votes");
        return map;
    }

    private static void maybeSetVotes(SplittableRandom random, Cmap map, String key) {
        if (random.nextInt(3) == 0) {
            map.set(key, ODD_VOTES.get(random.nextInt(ODD_VOTES.size())));
        }
    }
}

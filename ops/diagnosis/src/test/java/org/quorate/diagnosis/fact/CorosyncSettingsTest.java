package org.quorate.diagnosis.fact;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class CorosyncSettingsTest {
    @Test
    void neitherAGapNorAnInvalidNumberHidesANode() {
        CorosyncSettings settings = new CorosyncSettings(Map.of(
                "nodelist.node.0.quorum_votes",
                "many",
                "nodelist.node.2.quorum_votes",
                "2",
                "nodelist.node.10.quorum_votes",
                "3"));
        assertThat(settings.nodes()).map(CorosyncSettings.ConfiguredNode::votes).containsExactly(0L, 2L, 3L);
    }
}

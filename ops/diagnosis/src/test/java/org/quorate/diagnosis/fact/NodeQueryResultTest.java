package org.quorate.diagnosis.fact;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NodeQueryResultTest {
    @Test
    void aFailureNamesSshOnce() {
        NodeQueryResult refused = new NodeQueryResult(1, "a", null, "", "refused", 0);
        assertThat(refused.afterFailedSsh("ssh: no route").failure()).isEqualTo("refused; ssh: no route");
        assertThat(refused.afterFailedSsh("denied").failure()).isEqualTo("refused; ssh: denied");
    }
}

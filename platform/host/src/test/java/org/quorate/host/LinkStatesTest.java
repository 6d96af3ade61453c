package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.posix.net.LinkState;

final class LinkStatesTest {
    @Test
    void onlyARunningLinkHasNoProblem() {
        LinkStates links =
                new LinkStates(Map.of("eth0", LinkState.RUNNING, "eth1", LinkState.NO_CARRIER, "eth2", LinkState.DOWN));
        assertThat(links.problem("eth0")).isEmpty();
        assertThat(links.problem("eth1")).contains("the interface eth1 has no carrier");
        assertThat(links.problem("eth2")).contains("the interface eth2 is down");
        assertThat(links.problem("eth3")).contains("the interface eth3 does not exist");
        assertThat(Stream.of("eth0", "eth1", "eth2", "eth3").filter(links::isUp))
                .containsExactly("eth0", "eth1");
    }
}

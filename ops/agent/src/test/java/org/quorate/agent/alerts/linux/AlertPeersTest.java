package org.quorate.agent.alerts.linux;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.ha.store.Members;

class AlertPeersTest {
    private static final Members MEMBERS = Members.parseOrNone("""
            {"cluster": {"name": "lab"}, "nodelist": {"n2": {"ip": "198.51.100.2"}}}
            """);

    @Test
    void nodesAreListedWithoutTheirDomain() {
        String conf = """
                nodelist {
                  node {
                    name: n1.example.org
                    nodeid: 1
                    ring0_addr: 192.0.2.1
                  }
                  node {
                    name: n2.example.org
                    nodeid: 2
                    ring0_addr: 192.0.2.2
                  }
                }
                """;
        assertThat(AlertPeers.of("n1", conf.getBytes(UTF_8), MEMBERS).addresses())
                .isEqualTo(Map.of("n1", List.of("127.0.0.1", "192.0.2.1"), "n2", List.of("192.0.2.2", "198.51.100.2")));
    }

    @Test
    void theMembersStandInForABrokenCorosyncConf() {
        assertThat(AlertPeers.of("n1", "totem {".getBytes(UTF_8), MEMBERS))
                .isEqualTo(new AlertPeers("lab", Map.of("n1", List.of("127.0.0.1"), "n2", List.of("198.51.100.2"))));
    }
}

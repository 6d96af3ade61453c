package org.quorate.ha.daemons.linux;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.base.IpAddress;
import org.quorate.ha.lease.Roster;

class ConfiguredRosterTest {
    private static final String NODES = """
            nodelist {
              node {
                name: a
                nodeid: 1
                ring0_addr: 192.0.2.1
                ring3_addr: 2001:db8::1
              }
              node {
                name: b
                nodeid: 2
                quorum_votes: 2
                ring0_addr: 192.0.2.2
              }
            }
            """;

    private final List<String> lookups = new ArrayList<>();
    private final ConfiguredRoster rosters = new ConfiguredRoster(name -> {
        lookups.add(name);
        return List.of(IpAddress.of(name));
    });

    @Test
    void theRosterHasAllLinksAndVotesAndIsLookedUpOnce() {
        Roster roster = rosters.of(NODES).orElseThrow();
        assertThat(roster.votes()).isEqualTo("1=1,2=2");
        assertThat(roster.find("a").orElseThrow().addresses()).containsExactly("192.0.2.1", "2001:db8::1");
        assertThat(rosters.of(NODES)).contains(roster);
        assertThat(lookups).hasSize(3);
    }

    @Test
    void aQdeviceAddsItsVoteAndItsTimeout() {
        Roster roster = rosters.of(NODES + "quorum {\n device {\n model: net\n timeout: 20000\n }\n}\n")
                .orElseThrow();
        assertThat(roster.votes()).isEqualTo("1=1,2=2+1");
        assertThat(roster.stallMillis()).isEqualTo(24_000);
    }

    @Test
    void aStallLastsUntilTheRingAndQnetdHaveEvictedANode() {
        String device = "quorum {\n device {\n model: net\n }\n}\n";
        String slow = "totem {\n token: 10000\n}\n";
        assertThat(stallMillis(device)).isEqualTo(12_000);
        assertThat(stallMillis("")).isEqualTo(6_600);
        assertThat(stallMillis(device + slow)).isEqualTo(22_000);
        assertThat(stallMillis(device + "totem {\n consensus: 15000\n}\n")).isEqualTo(18_000);
        assertThat(stallMillis(device + slow + "nodelist {\n node {\n nodeid: 3\n }\n}\n"))
                .isEqualTo(23_430);
    }

    private long stallMillis(String sections) {
        return rosters.of(NODES + sections).orElseThrow().stallMillis();
    }

    @Test
    void aMistakeInTheFileKeepsTheLastRoster() {
        Roster roster = rosters.of(NODES).orElseThrow();
        assertThat(rosters.of(NODES + "quorum {\n")).contains(roster);
        assertThat(rosters.of("")).contains(roster);
    }

    @Test
    void optionsThatLetAMinorityTakeOverRuleLeasesOut() {
        for (String option : List.of("last_man_standing", "allow_downscale", "auto_tie_breaker")) {
            assertThat(rosters.of(NODES + "quorum {\n " + option + ": 1\n}\n"))
                    .as(option)
                    .isEmpty();
        }
        assertThat(rosters.of(NODES + "quorum {\n two_node: 1\n}\n")).isPresent();
    }
}

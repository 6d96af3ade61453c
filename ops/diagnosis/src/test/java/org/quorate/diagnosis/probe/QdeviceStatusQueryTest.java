package org.quorate.diagnosis.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.fact.QdeviceFacts;
import org.quorate.diagnosis.fact.QnetdConnectionFacts;
import org.quorate.diagnosis.fact.QnetdFacts;
import org.quorate.qdevice.QdeviceAdvancedSettings;

class QdeviceStatusQueryTest {
    @Test
    void eachServerHasItsOwnState() {
        String server =
                "\nQdevice-net information\n---\nQNetd host:\t\t%s\nAlgorithm:\t\tLMS\nTie-breaker:\t\tlow\nState:\t\t\t%s\n";
        String text = "Qdevice information\n" + server.formatted("a:1", "Connected\nVote counts in:\t\t900ms")
                + server.formatted("b:2", "Connect failed");
        assertThat(new QdeviceStatusQuery(QdeviceFacts.Daemon.ANSWERS, text).sessions())
                .containsExactly(
                        new QnetdConnectionFacts.Session("a:1", "LMS", "low", true, 900),
                        new QnetdConnectionFacts.Session("b:2", "LMS", "low", false, 0));
    }

    @Test
    void missingNodesFollowFromTheClientsLists() {
        String client =
                "    Node ID %d:\n        Client address:\t\t::ffff:10.0.0.1:4\n        Configured node list:\t%s\n        Vote:\t\t\t%s\n";
        String text = "Cluster \"one\":\n" + client.formatted(2, "2, 1", "No change (ACK)") + "Cluster \"two\":\n"
                + client.formatted(1, "1", "NACK (NACK)") + client.formatted(5, "5", "Wait for reply");
        assertThat(new QdeviceStatusQuery(QdeviceFacts.Daemon.ANSWERS, text).clusters())
                .containsExactly(
                        new QnetdFacts.Cluster("one", List.of(2L), List.of(1L), false, true),
                        new QnetdFacts.Cluster("two", List.of(1L, 5L), List.of(), true, false));
    }

    @Test
    void theUnitsOptionsOverrideTheDefaults() {
        QdeviceUnitOptions options = new QdeviceUnitOptions(" -4 -p 5500 -S dpd_enabled=on,nss_db_dir=/srv/db ");
        assertThat(options.option('p', "5403")).isEqualTo("5500");
        assertThat(options.option('l', "*")).isEqualTo("*");
        assertThat(options.setting(QdeviceAdvancedSettings.ofServer(), "nss_db_dir"))
                .isEqualTo("/srv/db");
    }
}

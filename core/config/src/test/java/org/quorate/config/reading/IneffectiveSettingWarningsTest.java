package org.quorate.config.reading;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.base.IpAddress;
import org.quorate.config.replay.RecordedHost;

/** Tests the warnings about files that are valid but do not have the intended effect. */
class IneffectiveSettingWarningsTest {
    private static final String FILE = "/c/corosync.conf";

    private static List<String> remarks(String totem, String more, String own, String other) {
        RecordedHost host = new RecordedHost("n1", List.of(IpAddress.of("127.0.0.1"), IpAddress.of("10.0.0.1")));
        host.addHost("127.0.1.1", "n1");
        host.addFile("/var/lib/corosync/.keep", new byte[0]);
        String conf = "totem {\nversion: 2\ncluster_name: c\n" + totem.replace(';', '\n') + "\n}\nnodelist {\n"
                + "node {\nnodeid: 1\nname: n1\nring0_addr: " + own + "\n}\n"
                + "node {\nnodeid: 2\nname: n2\nring0_addr: " + other + "\n}\n}\n" + more.replace(';', '\n');
        host.addFile(FILE, conf.getBytes(StandardCharsets.UTF_8));
        if (ConfigurationReader.read(FILE, host) instanceof ConfigurationResult.Accepted accepted) {
            return IneffectiveSettingWarnings.of(
                            accepted.map(), accepted.configuration().cluster())
                    .stream()
                    .map(ConfigurationNotice::text)
                    .toList();
        }
        throw new AssertionError(ConfigurationReader.read(FILE, host));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "interface {;ringnumber: 1;mcastport: 5500;}  || totem.interface.ringnumber is not known",
                "tokn: 5000                                   || totem.tokn is not known and has no effect; did you mean token?",
                "token_retransmits_before_loss: 10            || `totem.token_retransmits_before_loss is not known`",
                "| nozzle {;name: nz0;}                        | nozzle has no effect",
                "| quorum {;expected-votes: 2;}                | quorum.expected-votes is not known and has no effect; did you mean expected_votes?"
            })
    void whatHasNoEffectIsNamedWithTheRemedy(String totem, String more, String remark) {
        List<String> remarks = remarks(totem == null ? "" : totem, more == null ? "" : more, "10.0.0.1", "10.0.0.2");
        assertThat(remarks).singleElement().asString().startsWith(remark.strip());
    }

    @Test
    void anOwnNameThatStandsForLoopbackKeepsTheNodeAlone() {
        assertThat(remarks("", "", "n1", "10.0.0.2"))
                .containsExactly(
                        "ring0_addr of this node: n1 is 127.0.1.1, a loopback address, which no other machine can"
                                + " reach, so this node stays alone. Correct the line of n1 in /etc/hosts (installers write 127.0.1.1"
                                + " there), or write the address itself as ring0_addr");
        assertThat(remarks("", "", "10.0.0.1", "127.0.0.2"))
                .singleElement()
                .asString()
                .startsWith("ring0_addr of node 2: 127.0.0.2, a loopback address")
                .endsWith("Write its address in the cluster's network");
    }

    @Test
    void usualFilesHaveNone() {
        assertThat(remarks(
                        "interface {;ringnumber: 0;};cluster_uuid: 5;my_key: 1",
                        "booth {;x: 1;}",
                        "10.0.0.1",
                        "10.0.0.2"))
                .isEmpty();
        assertThat(remarks("", "", "127.0.0.1", "127.0.0.2")).isEmpty();
    }
}

package org.quorate.tools.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.daemon.control.LinkStatus;

/** Checks the output for transports other than knet against corosync-cfgtool 3.1.7. */
class CfgtoolLinkFormatterTest {
    private static final LinkStatus STATUS =
            new LinkStatus(1, "udpu", List.of(node(1, "10.77.0.1"), node(2, "10.77.0.2")));

    private static LinkStatus.Node node(int id, String address) {
        LinkStatus.Link link = new LinkStatus.Link(0, true, true, false, 1410, "", "10.77.0.1", address, -1);
        return new LinkStatus.Node(id, "n" + id, true, false, false, List.of(link));
    }

    @Test
    void theOtherEndOfALinkStandsAlone() {
        assertThat(CfgtoolLinkFormatter.nodes(STATUS)).isEqualTo("""
                Local node ID 1, transport udpu
                nodeid: 2 reachable
                   LINK: 0  (10.77.0.2) enabled connected mtu: 1410

                """);
        assertThat(CfgtoolLinkFormatter.status(STATUS, false)).startsWith("""
                Local node ID 1, transport udpu
                LINK ID 0\s
                \taddr\t= 10.77.0.2
                """);
    }
}

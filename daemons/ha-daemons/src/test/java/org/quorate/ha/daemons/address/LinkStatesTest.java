package org.quorate.ha.daemons.address;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LinkStatesTest {
    @Test
    void aLinkWorksOnlyIfItIsUpAndOperationalAndHasACarrier(@TempDir Path net) throws IOException {
        LinkStates links = new LinkStates(net);
        assertThat(links.problem("eth1")).contains("the interface eth1 does not exist");
        Path link = Files.createDirectory(net.resolve("eth1"));
        Files.writeString(link.resolve("flags"), "0x1002\n");
        assertThat(links.problem("eth1")).contains("the interface eth1 is down");
        Files.writeString(link.resolve("flags"), "0x1003\n");
        Files.writeString(link.resolve("operstate"), "up\n");
        Files.writeString(link.resolve("carrier"), "0\n");
        assertThat(links.problem("eth1")).contains("the interface eth1 has no carrier");
        Files.writeString(link.resolve("carrier"), "1\n");
        assertThat(links.problem("eth1")).isEmpty();
        Files.writeString(link.resolve("operstate"), "dormant\n");
        assertThat(links.problem("eth1")).isPresent();
    }
}

package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.base.IpAddress;

/** Tests which address a node advertises to the others. */
class NodeAddressTest {
    private static Optional<String> reachable(String... addresses) {
        List<IpAddress> found = Arrays.stream(addresses)
                .map(text -> Objects.requireNonNull(IpAddress.parse(text)))
                .toList();
        return HostName.firstReachable(found).map(IpAddress::toString);
    }

    @Test
    void theSystemsOrderDecidesBetweenFamilies() {
        assertThat(reachable("2001:db8::1", "192.0.2.1")).contains("2001:db8::1");
        assertThat(reachable("192.0.2.1", "2001:db8::1")).contains("192.0.2.1");
    }

    @Test
    void loopbackIsLeftOut() {
        assertThat(reachable("::1", "127.0.1.1", "fe80::1", "192.0.2.1")).contains("fe80::1");
        assertThat(reachable("127.0.0.1", "::1")).isEmpty();
    }
}

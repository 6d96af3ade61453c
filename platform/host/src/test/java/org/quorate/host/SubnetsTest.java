package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.base.IpAddress;
import org.quorate.posix.net.InterfaceAddress;

class SubnetsTest {
    private static final List<InterfaceAddress> PRESENT = List.of(
            on("eth0", "10.0.0.1", 8),
            on("eth1:web", "10.1.2.129", 25),
            on("eth2", "2001:db8::1", 64),
            on("eth2", "192.0.2.1", 24),
            on("eth3", "192.0.2.2", 24));

    private static InterfaceAddress on(String name, String address, int prefixLength) {
        return new InterfaceAddress(name, 2, IpAddress.of(address), prefixLength, 1500, true, false);
    }

    private static String interfaceFor(String address) throws IOException {
        return Subnets.interfaceFor(IpAddress.of(address), PRESENT);
    }

    @Test
    void theSmallestSubnetWins() throws IOException {
        assertThat(interfaceFor("10.1.2.128")).isEqualTo("eth1");
        assertThat(interfaceFor("10.1.2.127")).isEqualTo("eth0");
        assertThat(interfaceFor("2001:db8::99")).isEqualTo("eth2");
    }

    @Test
    void theOperatorMustChooseIfThereIsNoneOrMoreThanOne() {
        assertThatIOException()
                .isThrownBy(() -> interfaceFor("2001:db8:1::1"))
                .withMessageContainingAll("no interface", "--interface");
        assertThatIOException()
                .isThrownBy(() -> interfaceFor("192.0.2.9"))
                .withMessageContainingAll("eth2, eth3", "--interface");
    }
}

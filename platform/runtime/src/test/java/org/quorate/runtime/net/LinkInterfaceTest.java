package org.quorate.runtime.net;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.base.IpAddress;

/** Tests which addresses need an interface as their scope. */
class LinkInterfaceTest {
    @ParameterizedTest
    @CsvSource({
        "fe80::1,7",
        "febf::1,7",
        "ff02::5405,7",
        "ff12::1,7",
        "fec0::1,0",
        "fd00::1,0",
        "ff15::5eb,0",
        "2001:db8::1,0",
        "169.254.0.1,0",
        "10.0.0.1,0"
    })
    void linkLocalAddressesGetTheScopeOfTheLinksInterface(String address, int scope) {
        assertThat(new LinkInterface(7, "eth0").scoped(IpAddress.of(address)).scopeId())
                .isEqualTo(scope);
    }

    @Test
    void theInterfaceIsTheOneWithTheNodesAddress() throws Exception {
        assertThat(LinkInterface.of(IpAddress.of("127.0.0.1")).index()).isPositive();
        assertThat(LinkInterface.of(IpAddress.of("192.0.2.1")).index()).isZero();
    }
}

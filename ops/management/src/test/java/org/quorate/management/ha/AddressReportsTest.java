package org.quorate.management.ha;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.base.IpAddress;
import org.quorate.posix.net.InterfaceAddress;

class AddressReportsTest {
    @ParameterizedTest
    @CsvSource({
        "10.9.0.1, 10.0.0.1/24 10.9.0.1/24 fd00::1/64, true",
        "10.9.0.1, 10.9.0.1/24 10.9.0.5/32, true",
        "fd00::1, 10.0.0.1/24 fd00::1/64 fe80::1/64, true",
        "10.9.0.5, 10.9.0.1/24, false",
        "10.9.0.5, 10.9.0.1/24 10.9.0.5/24, false",
        "10.9.0.5, 10.9.0.5/32, false",
        "fd00::5, fd00::5/128, false"
    })
    void aNodeNeedsTheAddressThatAloneConnectsItToASubnet(String address, String present, boolean isNeeded) {
        List<InterfaceAddress> addresses = Stream.of(present.split(" "))
                .map(each -> each.split("/"))
                .map(parts -> new InterfaceAddress(
                        "eth0", 2, IpAddress.of(parts[0]), Integer.parseInt(parts[1]), 1500, true, false))
                .toList();

        assertThat(AddressReports.isOnlyInSubnet(IpAddress.of(address), addresses))
                .isEqualTo(isNeeded);
    }

    @ParameterizedTest
    @CsvSource({
        "10.9.0.0, 24, true",
        "10.9.0.255, 24, true",
        "10.9.0.255, 23, false",
        "10.9.0.0, 31, false",
        "fd00::, 64, true",
        "fd00::ff, 120, false"
    })
    void theAddressesOfAWholeSubnetAreReserved(String address, int prefixLength, boolean isReserved) {
        assertThat(AddressReports.isReserved(IpAddress.of(address), prefixLength))
                .isEqualTo(isReserved);
    }
}

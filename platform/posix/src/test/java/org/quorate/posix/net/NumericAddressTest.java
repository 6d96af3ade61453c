package org.quorate.posix.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.UnknownHostException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NumericAddressTest {
    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.1", "010.0.0.1", "192.168.001.010", "10.1", "0x0a000001", "fd00::1"})
    void javaGetsTheAddressThatLibcReads(String text) throws UnknownHostException {
        assertThat(NameResolver.canonical(text))
                .isEqualTo(NameResolver.resolve(text).getFirst().toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"08.0.0.1", "192.168.001.080", "::ffff:010.0.0.1", "[::ffff:10.0.0.01]"})
    void whatOnlyJavaWouldReadIsRefused(String text) {
        assertThatThrownBy(() -> NameResolver.numeric(text)).isInstanceOf(UnknownHostException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"node01", "01.example", "[fd00::01]", "fe80::01%eth0.010"})
    void namesAndOtherIpv6FormsStayAsTheyAre(String text) throws UnknownHostException {
        assertThat(NameResolver.canonical(text)).isEqualTo(text);
    }
}

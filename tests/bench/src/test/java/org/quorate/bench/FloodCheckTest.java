package org.quorate.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.system.DeliveryVerifier;
import org.quorate.system.MessagePattern;

/** Tests {@link DeliveryVerifier} in this module, where a test needs neither root nor a ring. */
class FloodCheckTest {
    private final MessagePattern pattern = new MessagePattern(DeliveryVerifier.MAX_SIZE);
    private final DeliveryVerifier check = new DeliveryVerifier();

    private byte[] message(long sequence, int size) {
        byte[] message = new byte[size];
        pattern.fill(sequence, message);
        return message;
    }

    private void deliver(int size, long... sequences) {
        for (long sequence : sequences) {
            check.verify(message(sequence, size), 0, size);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 64, 2048, 2049, 3073, 1 << 20})
    void passesWhatWasSent(int size) {
        check.expect(size);
        deliver(size, 584, 585, 586, 587);
        assertThat(check.damage()).isEmpty();
    }

    @Test
    void keepsTheFirstMessageOutOfOrder() {
        check.expect(64);
        deliver(64, 0, 2, 1, 3);
        assertThat(check.damage()).isEqualTo("message 2 in place of 1");
    }

    @Test
    void findsAnotherLength() {
        check.expect(64);
        deliver(63, 0);
        assertThat(check.damage()).isEqualTo("a message of 63 bytes, not 64");
    }

    @ParameterizedTest
    @CsvSource({"64, 8", "1400, 1399", "61440, 30720", "61440, 31000", "61440, 61439"})
    void findsOtherContent(int size, int at) {
        byte[] message = message(0, size);
        message[at]++;
        check.expect(size);
        check.verify(message, 0, size);
        assertThat(check.damage()).contains("other content");
    }
}

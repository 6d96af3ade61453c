package org.quorate.knet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.knet.packet.DataPacket;

final class KnetPacketDescriberTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            7 | 1 | 0 | 70c00300 | token
            7 | 1 | 0 | c0700303 | join
            7 | 3 | 1 | 70c00301 | messages, fragment 1 of 3
            7 | 3 | 1 | 00000000 | unknown message, fragment 1 of 3
            7 | 3 | 2 | 00000000 | fragment 2 of 3
            7 | 3 | 3 | ''       | fragment 3 of 3
            7 | 3 | 1 | ''       | broken data packet
            7 | 3 | 4 | ''       | broken data packet
            0 | 3 | 2 | 00000000 | broken data packet
            """)
    void namesOnlyWhatADataPacketShows(int seq, int fragments, int fragment, String payloadHex, String description) {
        byte[] packet = HexFormat.of().parseHex("00".repeat(DataPacket.HEADER_BYTES) + payloadHex);
        DataPacket.encode(packet, 0, 2, seq, 0, true, fragments, fragment, 0);

        assertThat(KnetPacketDescriber.of(packet, 0, packet.length)).isEqualTo(description + " from 2");
    }
}

package org.quorate.totem.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.quorate.base.wire.Endian;

class AckBundleTest {
    private record Sent(int nodeId, int pid, String ack) {}

    /** Returns an acknowledgement that differs from the others only in one byte. */
    private static byte[] ack(int differsAt) {
        byte[] ack = new byte[AckBundle.ACK_BYTES];
        ack[differsAt] = 1;
        return ack;
    }

    private static byte[] encoded(OrfToken token) {
        byte[] buffer = new byte[OrfToken.MAX_BYTES];
        return Arrays.copyOf(buffer, token.encode(buffer, 0));
    }

    private static OrfToken decoded(byte[] bytes) {
        OrfToken token = new OrfToken();
        assertThat(token.decode(bytes, 0, bytes.length, Endian.LITTLE)).isEqualTo(DecodeResult.VALID);
        return token;
    }

    private static List<Sent> contentOf(AckBundle bundle) {
        byte[] bytes = new byte[bundle.length()];
        bundle.encode(bytes, 0);
        ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        List<Sent> content = new ArrayList<>();
        byte[] ack = new byte[AckBundle.ACK_BYTES];
        while (in.hasRemaining()) {
            for (int left = in.get(ack).get(); left > 0; left--) {
                content.add(new Sent(in.getInt(), in.getInt(), HexFormat.of().formatHex(ack)));
            }
        }
        return content;
    }

    @Property(tries = 200)
    void aTokenCarriesExactlyWhatItHasAccepted(
            @ForAll @Size(min = 1, max = 60) List<@IntRange(max = 39) Integer> acks) {
        OrfToken token = new OrfToken();
        List<Sent> accepted = new ArrayList<>();
        for (int node = 1; node <= acks.size(); node++) {
            byte[] ack = ack(acks.get(node - 1));
            if (token.acks.add(node, -node, ack, 0)) {
                accepted.add(new Sent(node, -node, HexFormat.of().formatHex(ack)));
            }
            token = decoded(encoded(token));
        }

        assertThat(contentOf(token.acks)).containsExactlyInAnyOrderElementsOf(accepted);
        assertThat(token.acks.firstNodeId()).isOne();
    }

    @Example
    void ninetyFourEqualAcknowledgementsFit() {
        AckBundle bundle = new AckBundle();
        for (int node = 1; node <= 94; node++) {
            assertThat(bundle.add(node, 1, ack(0), 0)).isTrue();
        }
        assertThat(bundle.add(95, 1, ack(0), 0)).isFalse();
    }

    @Property
    void aDamagedTrailerCostsAtMostItsAcknowledgements(
            @ForAll @IntRange(max = 1000) int length, @ForAll @IntRange(max = 100) int at, @ForAll byte value) {
        OrfToken sent = new OrfToken();
        int plain = encoded(sent).length;
        assertThat(sent.acks.add(1, 1, ack(0), 0) && sent.acks.add(2, 2, ack(1), 0))
                .isTrue();
        byte[] bytes = encoded(sent);
        bytes[plain + at] = value;

        for (byte[] damaged : List.of(bytes, Arrays.copyOf(bytes, plain + length))) {
            AckBundle acks = decoded(damaged).acks;
            int before = contentOf(acks).size();
            int added = acks.add(3, 3, ack(2), 0) ? 1 : 0;
            assertThat(contentOf(acks)).hasSize(before + added);
        }
    }
}

package org.quorate.base.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class EndianTest {
    @Property
    void bothOrdersAgreeWithByteBuffer(
            @ForAll Endian order, @ForAll short small, @ForAll int medium, @ForAll long large) {
        byte[] bytes = new byte[15];
        order.putShort(bytes, 1, small);
        order.putInt(bytes, 3, medium);
        order.putLong(bytes, 7, large);

        ByteBuffer expected =
                ByteBuffer.allocate(15).order(order == Endian.BIG ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
        assertThat(bytes)
                .isEqualTo(expected.putShort(1, small)
                        .putInt(3, medium)
                        .putLong(7, large)
                        .array());
        assertThat(order.getU16(bytes, 1)).isEqualTo(Short.toUnsignedInt(small));
        assertThat(order.getInt(bytes, 3)).isEqualTo(medium);
        assertThat(order.getLong(bytes, 7)).isEqualTo(large);
    }
}

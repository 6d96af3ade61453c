package org.quorate.services.virtual;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.quorate.totem.OrderedSender;
import org.quorate.totem.TotemGroup;

/** A ring whose queue has as much room as the test says. */
public final class LimitedRing implements OrderedSender {
    public final List<byte[]> sent = new ArrayList<>();
    public int room = 100_000;

    @Override
    public boolean send(TotemGroup group, byte[] header, byte[] payload, int payloadOffset, int payloadLength) {
        if (!hasRoomFor(header.length + payloadLength)) {
            return false;
        }
        byte[] message = Arrays.copyOf(header, header.length + payloadLength);
        System.arraycopy(payload, payloadOffset, message, header.length, payloadLength);
        sent.add(message);
        return true;
    }

    @Override
    public boolean hasRoomFor(int bytes) {
        return bytes <= room;
    }

    @Override
    public void synchronizationComplete() {}

    @Override
    public void requestToken() {}

    @Override
    public void whenSafe(Runnable action) {
        throw new UnsupportedOperationException("no test needs it");
    }

    @Override
    public int messageSizeLimit() {
        return 1_000_000;
    }
}

package org.quorate.ha.daemons.linux;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.quorate.ha.HaException;
import org.quorate.ipc.pve2.Pve2Client;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;

/** Asks the service {@code pve2} of this machine. */
public final class Pve2StatusService implements StatusService {
    private static final int GET_STATUS = 5;
    private static final int GET_GUEST_CONFIG_PROPERTIES = 13;
    private static final int FIELD_BYTES = 256;
    private static final Pve2Client PMXCFS = new Pve2Client(null, Duration.ofSeconds(5));

    public Pve2StatusService() {}

    @Override
    public Optional<String> nodeValue(String node, String key) {
        return call(
                GET_STATUS, ByteBuffer.allocate(2 * FIELD_BYTES).put(field(key)).put(field(node)));
    }

    @Override
    public String guestProperties(List<String> names) {
        byte[] list = (String.join("\0", names) + '\0').getBytes(UTF_8);
        // The id 0 stands for all guests.
        ByteBuffer data = ByteBuffer.allocate(Integer.BYTES + 1 + list.length)
                .putInt(0)
                .put((byte) names.size())
                .put(list);
        return call(GET_GUEST_CONFIG_PROPERTIES, data).orElse("{}");
    }

    private static byte[] field(String text) {
        return Arrays.copyOf(text.getBytes(UTF_8), FIELD_BYTES);
    }

    private static Optional<String> call(int id, ByteBuffer data) {
        byte[] request = new byte[data.capacity()];
        data.get(0, request);
        try {
            return Optional.of(new String(PMXCFS.call(id, request), UTF_8).replace("\0", ""));
        } catch (PosixException e) {
            if (e.errno() == Errno.ENOENT) {
                return Optional.empty();
            }
            throw new HaException("pmxcfs did not answer - " + e.errnoText(), e);
        }
    }
}

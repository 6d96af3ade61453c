package org.quorate.ha.daemons.linux;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.quorate.ha.HaException;
import org.quorate.ipc.pve2.Pve2Client;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;

/** Asks the service {@code pve2} of this machine. */
public final class Pve2StatusService implements StatusService {
    private static final int GET_GUEST_CONFIG_PROPERTIES = 13;

    private interface Call {
        String text() throws PosixException;
    }

    public Pve2StatusService() {}

    @Override
    public Optional<String> nodeValue(String node, String key) {
        return answerTo(() -> Pve2Client.LOCAL.status(node, key));
    }

    @Override
    public String guestProperties(List<String> names) {
        byte[] list = (String.join("\0", names) + '\0').getBytes(UTF_8);
        // The id 0 stands for all guests.
        ByteBuffer data = ByteBuffer.allocate(Integer.BYTES + 1 + list.length)
                .putInt(0)
                .put((byte) names.size())
                .put(list);
        return answerTo(() -> Pve2Client.LOCAL.text(GET_GUEST_CONFIG_PROPERTIES, data.array()))
                .orElse("{}");
    }

    private static Optional<String> answerTo(Call call) {
        try {
            return Optional.of(call.text());
        } catch (PosixException e) {
            if (e.errno() == Errno.ENOENT) {
                return Optional.empty();
            }
            throw new HaException("pmxcfs did not answer - " + e.errnoText(), e);
        }
    }
}

package org.quorate.management.linux;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.quorate.ipc.libqb.IpcClient;
import org.quorate.ipc.libqb.IpcSettings;
import org.quorate.ipc.message.IpcMessageHeader;
import org.quorate.management.spi.ClusterLogWriter;
import org.quorate.posix.PosixException;

/** Writes to the cluster log through the IPC service of pmxcfs. */
public final class PmxcfsClusterLogWriter implements ClusterLogWriter {
    private static final int LOG_REQUEST = 7;
    private static final byte NOTICE = 5;
    private static final String USER = "root@pam\0";
    private static final String TAG = "pvecm\0";

    private final @Nullable String sockets;

    /** Creates a writer for the pmxcfs with this socket directory, or for the machine's own if it is null. */
    public PmxcfsClusterLogWriter(@Nullable String sockets) {
        this.sockets = sockets;
    }

    @Override
    public void notice(String message) throws PosixException {
        byte[] texts = (USER + TAG + message + '\0').getBytes(UTF_8);
        byte[] request = IpcMessageHeader.request(LOG_REQUEST, IpcMessageHeader.REQUEST_BYTES + 3 + texts.length);
        ByteBuffer.wrap(request)
                .position(IpcMessageHeader.REQUEST_BYTES)
                .put(NOTICE)
                .put((byte) USER.length())
                .put((byte) TAG.length())
                .put(texts);
        try (IpcClient client = IpcClient.connect("pve2", IpcSettings.CLIENT_BUFFER_BYTES, sockets)) {
            int length = client.call(request, request.length, new byte[client.bufferBytes()]);
            if (length < 0) {
                throw new PosixException("pve2", -length);
            }
        }
    }
}

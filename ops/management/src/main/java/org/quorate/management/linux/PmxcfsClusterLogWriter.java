package org.quorate.management.linux;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import org.quorate.ipc.libqb.IpcClient;
import org.quorate.ipc.libqb.IpcSettings;
import org.quorate.ipc.message.IpcMessageHeader;
import org.quorate.management.spi.ClusterLogWriter;
import org.quorate.posix.PosixException;

/** Writes to the cluster log through the IPC service of pmxcfs. */
final class PmxcfsClusterLogWriter implements ClusterLogWriter {
    private static final int LOG_REQUEST = 7;
    private static final byte NOTICE = 5;
    private static final String USER = "root@pam\0";
    private static final String TAG = "pvecm\0";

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
        try (IpcClient client = IpcClient.connect("pve2", IpcSettings.CLIENT_BUFFER_BYTES, null)) {
            int length = client.call(request, request.length, new byte[client.bufferBytes()]);
            if (length < 0) {
                throw new PosixException("pve2", -length);
            }
        }
    }
}

package org.quorate.pmxcfs.ipc;

import java.util.Arrays;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.ipc.libqb.IpcConnection;
import org.quorate.ipc.libqb.IpcSession;
import org.quorate.pmxcfs.files.ServiceStoppedException;
import org.quorate.posix.Errno;

/** The session of one client of the {@code pve2} service. Each request is answered before the next one is read. */
final class Pve2ClientSession implements IpcSession {
    private static final int HEADER_BYTES = 16;

    private final IpcConnection connection;
    private final Pve2AccessLevel access;
    private final Pve2RequestHandler requests;
    private final LogSink log;

    Pve2ClientSession(IpcConnection connection, Pve2AccessLevel access, Pve2RequestHandler requests, LogSink log) {
        this.connection = connection;
        this.access = access;
        this.requests = requests;
        this.log = log;
    }

    @Override
    public void onRequest(int id, byte[] buffer, int offset, int length) {
        byte[] data = Arrays.copyOfRange(buffer, offset + HEADER_BYTES, offset + length);
        try {
            Pve2Response pve2Response =
                    requests.answer(id, data, access, connection.peer().pid());
            if (pve2Response.length() > connection.bufferBytes()) {
                // Without any response the client would wait forever.
                log.log(Domain.IPCS, Level.CRIT, "qb_ipcs_response_send: " + Errno.text(Errno.EMSGSIZE));
                pve2Response = Pve2Response.refused(Errno.EMSGSIZE);
            }
            connection.reply(pve2Response.encode(id), pve2Response.length());
        } catch (ServiceStoppedException over) {
            connection.disconnect("");
        }
    }

    @Override
    public void onDisconnect() {
        // The session has no state to release.
    }
}

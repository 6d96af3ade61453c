package org.quorate.runtime.ipc;

import org.jspecify.annotations.Nullable;
import org.quorate.engine.LocalClient;
import org.quorate.ipc.libqb.ClientConnection;
import org.quorate.services.framework.ServiceId;

/** Creates the right kind of session for the service to which a client has connected. */
final class ServiceIpcSessionFactory {
    private ServiceIpcSessionFactory() {}

    static ServiceIpcSession open(IpcSessionContext access, ServiceId service, ClientConnection connection) {
        SessionCreator sessionCreator = new SessionCreator(access, service, connection);
        access.open(new LocalClient(service, connection.number()), connection.bufferBytes(), sessionCreator);
        return sessionCreator.session();
    }

    /** Creates a session as an input of the node, because a new session registers with its service. */
    private static final class SessionCreator implements Runnable {
        private final IpcSessionContext access;
        private final ServiceId service;
        private final ClientConnection connection;
        private @Nullable ServiceIpcSession session;

        SessionCreator(IpcSessionContext access, ServiceId service, ClientConnection connection) {
            this.access = access;
            this.service = service;
            this.connection = connection;
        }

        @Override
        public void run() {
            session = switch (service) {
                case CMAP -> new CmapIpcSession(access, connection);
                case CFG -> new CfgIpcSession(access, connection);
                case CPG -> new CpgIpcSession(access, connection);
                case QUORUM -> new QuorumIpcSession(access, connection);
                case VOTEQUORUM -> new VotequorumIpcSession(access, connection);
                case PLOAD, MON, WD -> throw new IllegalStateException(service + " has no clients");
            };
        }

        ServiceIpcSession session() {
            if (session == null) {
                throw new IllegalStateException(
                        "the session of a client of " + service.shortName() + " was not created");
            }
            return session;
        }
    }
}

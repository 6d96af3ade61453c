package org.quorate.qdevice.daemons;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.quorate.base.log.Level;
import org.quorate.qdevice.Connection;
import org.quorate.qdevice.LineLog;
import org.quorate.qdevice.daemons.certificates.Authority;
import org.quorate.qdevice.daemons.certificates.Enrolment;
import org.quorate.qdevice.daemons.process.DaemonLog;
import org.quorate.qdevice.daemons.process.TcpConnection;
import org.quorate.qdevice.wire.Framing;

/** Intercepts and answers one {@link Enrolment} on a connection, and passes all other messages to qnetd. */
final class EnrolmentDesk implements Connection.Receiver {
    /** Signs one request at a time, because signing runs an external program. */
    private static final ExecutorService SIGNING = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(100),
            Thread.ofPlatform().daemon().name("signing").factory());

    private final Connection.Receiver server;
    private final TcpConnection connection;
    private final Authority authority;
    private final LineLog log;
    private boolean hasAsked;

    EnrolmentDesk(Connection.Receiver server, TcpConnection connection, Authority authority, LineLog log) {
        this.server = server;
        this.connection = connection;
        this.authority = authority;
        this.log = log;
    }

    @Override
    public void onMessage(byte[] message) {
        if (Framing.kind(message) != Enrolment.REQUEST || !connection.hasTls() || hasAsked) {
            server.onMessage(message);
            return;
        }
        hasAsked = true;
        try {
            SIGNING.execute(() -> answer(message));
        } catch (RejectedExecutionException full) {
            refuse("the server is busy; try again");
        }
    }

    private void answer(byte[] message) {
        try {
            Enrolment enrolment = Enrolment.decode(message);
            if (!connection.isCertifiedAs(enrolment.cluster())
                    && !authority.redeem(enrolment.cluster(), enrolment.secret())) {
                refuse("the invitation has expired or has been used; run 'quorate qnetd invite' again");
                return;
            }
            connection.send(Framing.message(
                    Enrolment.CERTIFICATE, authority.signFor(enrolment.cluster(), enrolment.request())));
            log.log(Level.NOTICE, "Signed a certificate for cluster " + enrolment.cluster());
        } catch (IOException e) {
            refuse(DaemonLog.reason(e));
        }
    }

    private void refuse(String reason) {
        log.log(Level.WARNING, "Refused a certificate request: " + reason);
        connection.send(Framing.message(Enrolment.REFUSAL, reason.getBytes(UTF_8)));
    }

    @Override
    public void onClosed(String failure) {
        server.onClosed(failure);
    }
}

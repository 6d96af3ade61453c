package org.quorate.qdevice.daemons;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.quorate.base.log.Level;
import org.quorate.qdevice.QdeviceLog;
import org.quorate.qdevice.QnetConnection;
import org.quorate.qdevice.daemons.certificates.CertificateEnrollment;
import org.quorate.qdevice.daemons.certificates.QnetdCertificateAuthority;
import org.quorate.qdevice.daemons.process.QdeviceDaemonLog;
import org.quorate.qdevice.daemons.process.QnetTcpConnection;
import org.quorate.qdevice.wire.QnetMessageFraming;

/** Intercepts and answers one {@link CertificateEnrollment} on a connection, and passes all other messages to qnetd. */
final class CertificateEnrollmentHandler implements QnetConnection.Receiver {
    /** Signs one request at a time, because signing runs an external program. */
    private static final ExecutorService SIGNING = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(100),
            Thread.ofPlatform().daemon().name("signing").factory());

    private final QnetConnection.Receiver server;
    private final QnetTcpConnection connection;
    private final QnetdCertificateAuthority authority;
    private final QdeviceLog log;
    private boolean hasAsked;

    CertificateEnrollmentHandler(
            QnetConnection.Receiver server,
            QnetTcpConnection connection,
            QnetdCertificateAuthority authority,
            QdeviceLog log) {
        this.server = server;
        this.connection = connection;
        this.authority = authority;
        this.log = log;
    }

    @Override
    public void onMessage(byte[] message) {
        if (QnetMessageFraming.kind(message) != CertificateEnrollment.REQUEST || !connection.hasTls() || hasAsked) {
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
            CertificateEnrollment enrollment = CertificateEnrollment.decode(message);
            if (!connection.isCertifiedAs(enrollment.cluster())
                    && !authority.redeem(enrollment.cluster(), enrollment.secret())) {
                refuse("the join token has expired or has been used; run 'quorate qnetd invite' again");
                return;
            }
            connection.send(QnetMessageFraming.message(
                    CertificateEnrollment.CERTIFICATE, authority.signFor(enrollment.cluster(), enrollment.request())));
            log.log(Level.NOTICE, "Signed a certificate for cluster " + enrollment.cluster());
        } catch (IOException e) {
            refuse(QdeviceDaemonLog.reason(e));
        }
    }

    private void refuse(String reason) {
        log.log(Level.WARNING, "Refused a certificate request: " + reason);
        connection.send(QnetMessageFraming.message(CertificateEnrollment.REFUSAL, reason.getBytes(UTF_8)));
    }

    @Override
    public void onClosed(String failure) {
        server.onClosed(failure);
    }
}

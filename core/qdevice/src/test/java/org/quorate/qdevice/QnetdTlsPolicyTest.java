package org.quorate.qdevice;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.base.RingId;
import org.quorate.base.time.TimerQueue;
import org.quorate.qdevice.server.QnetdServer;
import org.quorate.qdevice.server.QnetdSettings;
import org.quorate.qdevice.wire.QnetAlgorithmType;
import org.quorate.qdevice.wire.QnetMessageType;
import org.quorate.qdevice.wire.QnetdErrorCode;
import org.quorate.qdevice.wire.TieBreaker;
import org.quorate.qdevice.wire.TlsMode;
import org.quorate.qdevice.wire.TlvOptionType;
import org.quorate.qdevice.wire.TlvOptions;

/** A client without TLS can claim any name. The connection of the tests has the certificate of the cluster qdtest. */
class QnetdTlsPolicyTest {
    private final Set<String> signed = new HashSet<>();
    private final QnetdServer server =
            new QnetdServer(QnetdSettings.of(TlsMode.SUPPORTED), signed::contains, new TimerQueue(), (_, _) -> {});

    /** Returns the error code of the reply to init. */
    private long connect(String cluster, int nodeId, boolean usesTls) {
        RecordingQnetConnection connection = new RecordingQnetConnection();
        QnetConnection.Receiver client = server.accept(connection, "client");
        client.onMessage(TlvOptions.numbered(1).withClusterName(cluster).as(QnetMessageType.PREINIT));
        if (usesTls) {
            client.onMessage(TlvOptions.numbered(2).as(QnetMessageType.START_TLS));
        }
        client.onMessage(TlvOptions.numbered(3)
                .with(TlvOptionType.NODE_ID, nodeId)
                .withRing(new RingId(1, 4))
                .with(TlvOptionType.HEARTBEAT, 60_000)
                .withTieBreaker(TieBreaker.LOWEST)
                .with(TlvOptionType.ALGORITHM, QnetAlgorithmType.LMS)
                .as(QnetMessageType.INIT));
        return TlvOptions.of(connection.sent.getLast()).number(TlvOptionType.ERROR);
    }

    @Test
    void aClusterWhoseCertificateWasSignedHereNeedsTls() {
        signed.add("qdtest");
        assertThat(connect("qdtest", 1, false)).isEqualTo(QnetdErrorCode.TLS_REQUIRED.code());
        assertThat(connect("qdtest", 1, true)).isZero();
        assertThat(connect("other", 1, false)).isZero();
    }

    @Test
    void soDoesOneThatHasShownACertificate() {
        assertThat(connect("qdtest", 1, true)).isZero();
        assertThat(connect("qdtest", 2, false)).isEqualTo(QnetdErrorCode.TLS_REQUIRED.code());
    }
}

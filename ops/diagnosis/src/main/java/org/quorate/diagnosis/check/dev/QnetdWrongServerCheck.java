package org.quorate.diagnosis.check.dev;

import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.List;
import java.util.Objects;
import org.quorate.diagnosis.fact.QnetdProbeResult;
import org.quorate.diagnosis.fact.QnetdProbeResult.Outcome;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.QdeviceFixCommands;
import org.quorate.diagnosis.finding.QnetdConnection;

/** Reports a qnetd port on which something else answers, or on which TLS does not start. */
public final class QnetdWrongServerCheck extends HealthCheck {

    public QnetdWrongServerCheck() {
        super("QR-DEV-004", DoctorCheckStage.CONFIGURATION, "The server on qnetd's port does not work as a qnetd", """
                The TCP connection succeeds, but the server answers in another protocol, closes the connection, or
                cannot start TLS. Another program or machine may have taken the port or the address. A qnetd also
                closes new connections when it has reached its limit of clients.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (List<QnetdConnection> cut : QnetdConnection.byServer(
                exam, each -> each.facts().endedWith(Outcome.NOT_QNETD, Outcome.CLOSED, Outcome.TLS_FAILED))) {
            QnetdConnection first = cut.getFirst();
            QnetdProbeResult probe = Objects.requireNonNull(first.facts().probe());
            boolean isOther = probe.outcome() == Outcome.NOT_QNETD;
            String headline = isOther
                    ? "the program on TCP port " + first.facts().port() + " of "
                            + first.facts().host() + " is not a qnetd"
                    : first.title()
                            + (probe.outcome() == Outcome.CLOSED
                                    ? " closes new connections without an answer"
                                    : " cannot start TLS");
            QnetdConnection.reportFatal(
                            exam, cut, headline, List.of("from " + QnetdConnection.names(cut) + ": " + probe.detail()))
                    .suggestFix(
                            isOther
                                    ? "Correct the host and the port in quorum.device.net, or move that program to another port."
                                    : "Read qnetd's journal. It may have reached its limit of clients (-m), or a proxy may stand in for it.",
                            new QdeviceFixCommands(exam)
                                    .onQnetd(
                                            first.server(),
                                            read(
                                                    isOther
                                                            ? "ss -ltnp sport = "
                                                                    + first.facts()
                                                                            .port()
                                                            : "journalctl -n 20 -u corosync-qnetd")));
        }
    }
}

package org.quorate.diagnosis.check.dev;

import static org.quorate.diagnosis.finding.FixSteps.change;

import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.CertificateStoreFacts;
import org.quorate.diagnosis.fact.QdeviceFacts;
import org.quorate.diagnosis.fact.QnetdFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixCommandBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Systemctl;

/** Reports a qnetd whose own certificate store is unusable or about to expire. */
public final class QnetdStoreCheck extends HealthCheck {
    private static final Duration SOON = Duration.ofDays(30);

    public QnetdStoreCheck() {
        super("QR-DEV-016", DoctorCheckStage.CONFIGURATION, "qnetd's certificate store is unusable", """
                The store in /etc/corosync/qnetd is missing or damaged, qnetd's user cannot read it, or a certificate
                in it is not valid now or expires within 30 days. A new store has a new CA, with which every cluster
                must set up its QDevice again, so prefer a backup.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            QnetdFacts qnetd = node.facts().usedQnetd();
            if (qnetd != null && qnetd.store() != null) {
                examine(exam, node, qnetd, qnetd.store());
            }
        }
    }

    private static void examine(
            DoctorCheckContext exam, RespondingNode node, QnetdFacts qnetd, CertificateStoreFacts store) {
        String defect = store.defect().isEmpty() ? store.identityDefect() : store.defect();
        String restore =
                "Restore the store from a backup, and restart corosync-qnetd. Without a backup, move it away, create a new one with"
                        + " 'corosync-qnetd-certutil -i', and set up the QDevice of every cluster again.";
        if (!qnetd.unreadable().isEmpty()) {
            String home = "/etc/corosync/qnetd";
            FindingBuilder finding = report(exam, node, qnetd, "is not readable for the user " + qnetd.user())
                    .because(qnetd.unreadable());
            String advice = "Give the store to that user.";
            if (store.directory().equals(home + "/nssdb")) {
                String user = FixCommandBuilder.name(qnetd.user());
                finding.suggestFix(
                        advice,
                        change("chown -R " + user + ": " + home + " && chmod -R u+rwX " + home)
                                .then(Systemctl.RESTART.of(QnetdFacts.UNIT))
                                .on(node.id()));
            } else {
                finding.suggestFix(advice);
            }
        } else if (!defect.isEmpty()) {
            report(exam, node, qnetd, defect)
                    .because(
                            "the store is " + store.directory() + (store.error().isEmpty() ? "" : ": " + store.error()))
                    .suggestFix(restore);
        } else if (qnetd.probe() != null
                && qnetd.daemon() == QdeviceFacts.Daemon.ANSWERS
                && qnetd.probe().certificate() != null
                && !qnetd.probe().certificate().trusted()) {
            report(exam, node, qnetd, "has another CA than the running qnetd")
                    .because("the store was replaced after qnetd had started")
                    .suggestFix(
                            "Restore the old store from a backup. Otherwise restart corosync-qnetd, and set up the QDevice of every cluster again.");
        } else {
            examineDates(exam, node, store);
        }
    }

    private static void examineDates(DoctorCheckContext exam, RespondingNode node, CertificateStoreFacts store) {
        long nowMs = node.facts().takenMs();
        Stream.of(store.authority(), store.own())
                .flatMap(Stream::ofNullable)
                .filter(each -> each.startsMs() > nowMs || each.endsMs() - nowMs < SOON.toMillis())
                .findFirst()
                .ifPresent(each -> {
                    String end = each.endsMs() < nowMs
                            ? "has expired"
                            : "expires in " + TextFormatting.duration(each.endsMs() - nowMs);
                    exam.report(
                                    Severity.WARNING,
                                    node.id(),
                                    "the certificate '" + TextFormatting.all(each.names()) + "' of qnetd on " + node
                                            + ' ' + (each.startsMs() > nowMs ? "is not valid yet" : end))
                            .because("it is valid from " + Instant.ofEpochMilli(each.startsMs()) + " to "
                                    + Instant.ofEpochMilli(each.endsMs()) + ", and this machine's clock says "
                                    + Instant.ofEpochMilli(nowMs))
                            .suggestFix(
                                    "Correct the clock if it is wrong. Otherwise move the store away, create a new one with"
                                            + " 'corosync-qnetd-certutil -i', restart qnetd, and set up the QDevice of every cluster again.");
                });
    }

    private static FindingBuilder report(
            DoctorCheckContext exam, RespondingNode node, QnetdFacts qnetd, String defect) {
        boolean runs = qnetd.daemon() == QdeviceFacts.Daemon.ANSWERS;
        FindingBuilder finding = exam.report(
                runs ? Severity.WARNING : Severity.FAILURE,
                node.id(),
                "qnetd's certificate store on " + node + ' ' + defect);
        return runs ? finding : finding.explains(AffectedComponent.unit(node.id(), QnetdFacts.UNIT));
    }
}

package org.quorate.diagnosis.check.conf;

import org.quorate.diagnosis.fact.Settings;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;

/** The ring is not encrypted. */
public final class ClearText extends Check {

    public ClearText() {
        super("QR-CONF-013", Stage.RISK, "The ring is not encrypted", """
                Whoever can send a datagram to a node can read and forge the cluster's messages, and with them the
                files of /etc/pve. Only the transport knet can encrypt.
                """);
    }

    @Override
    public void examine(Examination exam) {
        Settings settings = exam.cluster().own().facts().settings();
        if (settings.nodes().size() > 1 && !settings.isEncrypted() && !exam.hasFailure()) {
            exam.report(Severity.WARNING, 0, "the ring is neither encrypted nor authenticated")
                    .because("totem.crypto_hash is none")
                    .remedy(
                            "Make a key by corosync-keygen, and copy it to all nodes. Then set 'secauth: on' in the section totem"
                                    + (settings.text("totem.transport").equals("knet")
                                            ? "."
                                            : " and 'transport: knet', and restart all engines together."));
        }
    }
}

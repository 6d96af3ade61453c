package org.quorate.diagnosis.fact;

import org.quorate.diagnosis.fact.TrustFacts.CertificateFault;
import org.quorate.diagnosis.fact.TrustFacts.SshFault;
import org.quorate.qdevice.QdeviceProblemCodes;

/**
 * Derives the codes that older releases do not send from their sentences, when their facts are read. The sentences
 * here are frozen. Those releases match them in our facts too, so a probe that rewords one costs them their advice.
 */
final class LegacyFaultCodes {
    private LegacyFaultCodes() {}

    static CertificateFault ofCertificate(String fault) {
        return fault.startsWith("was not issued") ? CertificateFault.FOREIGN_CA : CertificateFault.UNUSABLE;
    }

    static SshFault ofSsh(String fault) {
        if (fault.startsWith("ssh cannot read its configuration: ")) {
            return SshFault.CLIENT_CONFIGURATION;
        }
        if (fault.startsWith("sshd does not listen on port ")) {
            return SshFault.NOT_LISTENING;
        }
        if (fault.startsWith("sshd has ")) {
            return SshFault.ROOT_REFUSED;
        }
        return fault.startsWith("root's private key ") ? SshFault.DAMAGED_KEY : SshFault.KEYS_NOT_SHARED;
    }

    static PortFacts.Fault ofPort(String failure) {
        if (failure.equals("the handshake has not finished yet")) {
            return PortFacts.Fault.PENDING;
        }
        return failure.contains("api.conf") ? PortFacts.Fault.SETTINGS : PortFacts.Fault.HANDSHAKE;
    }

    static boolean hasSshFailed(String failure) {
        return failure.contains("; ssh: ");
    }

    static boolean waitsForCorosync(String reason) {
        return reason.startsWith("corosync");
    }

    static boolean distrustsQnetd(String code, String text) {
        return code.equals(QdeviceProblemCodes.TLS_FAILED) && text.contains("issued by another CA");
    }
}

package org.quorate.diagnosis.fact;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of a node's certificates and ssh keys in /etc/pve.
 *
 * @param certificates the cluster's CA, the node's certificate and, if there is one, the operator's own certificate
 * @param sshFaults why root's logins between this node and the others can fail, as sentences without a final period
 * @param sshCodes the kinds of these faults
 */
public record TrustFacts(List<Certificate> certificates, List<String> sshFaults, List<SshFault> sshCodes) {
    public static final String CA = "pve-root-ca.pem";
    public static final String NODE = "local/pve-ssl.pem";
    public static final String CUSTOM = "local/pveproxy-ssl.pem";

    /** Why a certificate cannot be used. */
    public enum CertificateFault {
        /** It or its key is missing or damaged, or they do not match. */
        UNUSABLE,
        /** The cluster's present CA has not issued it. */
        FOREIGN_CA
    }

    /** Why root's logins can fail, in the order in which the faults must be fixed. */
    public enum SshFault {
        CLIENT_CONFIGURATION,
        /** sshd is stopped, or has another port than the clients use. */
        NOT_LISTENING,
        ROOT_REFUSED,
        DAMAGED_KEY,
        /** A key or a link is missing that {@code pvecm updatecerts} creates. */
        KEYS_NOT_SHARED
    }

    /** Creates the facts of a node whose ssh has no fault. */
    public TrustFacts(List<Certificate> certificates) {
        this(certificates, List.of(), List.of());
    }

    /** Returns these facts with one more fault of ssh. */
    public TrustFacts with(SshFault code, String sentence) {
        return new TrustFacts(
                certificates,
                Stream.concat(sshFaults.stream(), Stream.of(sentence)).toList(),
                Stream.concat(sshCodes.stream(), Stream.of(code)).toList());
    }

    /**
     * A certificate and its key.
     *
     * @param file its path in the mount
     * @param fault why it is unusable at any time, such as {@code is missing}; otherwise empty
     * @param code the kind of that fault; {@code null} without one
     * @param notBeforeMs 0 if it cannot be read, and so is {@code notAfterMs}
     * @param ofCluster whether the cluster has issued it, so that pvecm may replace it
     */
    public record Certificate(
            String file,
            String fault,
            @Nullable CertificateFault code,
            long notBeforeMs,
            long notAfterMs,
            boolean ofCluster) {}
}

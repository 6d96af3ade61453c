package org.quorate.diagnosis.fact;

import org.jspecify.annotations.Nullable;

/**
 * The result of a TLS handshake that a node has made with its own HTTPS port.
 *
 * @param failure why the handshake has failed; empty if it was completed
 * @param holder the program that listens on the port, such as {@code nginx (process 812)}. It is looked up only if
 *     something is wrong, and is empty if it is the service itself.
 * @param issuer the issuer of the certificate; empty after a failure
 * @param notAfterMs when the certificate expires, in ms since the epoch; 0 after a failure
 * @param fault the kind of the failure; {@code null} without one
 */
public record PortFacts(
        String address,
        int port,
        String failure,
        String holder,
        String issuer,
        long notAfterMs,
        @Nullable Fault fault) {
    /** The failure of a handshake that is still under way. */
    public static final String PENDING = "the handshake has not finished yet";

    /** The step at which the test of a port has ended. */
    public enum Fault {
        /** The service's settings cannot be read. */
        SETTINGS,
        PENDING,
        HANDSHAKE
    }

    /** Describes a port that has not completed a handshake. */
    public static PortFacts failed(String address, int port, Fault fault, String failure, String holder) {
        return new PortFacts(address, port, failure, holder, "", 0, fault);
    }

    public boolean isPending() {
        return fault == Fault.PENDING;
    }

    public boolean works() {
        return failure.isEmpty() && holder.isEmpty();
    }
}

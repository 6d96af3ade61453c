/**
 * Keys and X.509 certificates as pure functions: PEM text goes in and out, and the time, random numbers and new keys are injected.
 *
 * <p>Bouncy Castle only encodes and decodes here. The JDK does all signing, and no security provider is registered. The library is
 * available only to the agent and to {@code pvecm}, so other processes may use no more of this package than
 * {@link org.quorate.management.x509.Pem} and {@link org.quorate.management.x509.CaSerialFile}.
 */
@NullMarked
package org.quorate.management.x509;

import org.jspecify.annotations.NullMarked;

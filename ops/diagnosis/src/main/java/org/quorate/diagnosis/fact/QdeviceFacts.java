package org.quorate.diagnosis.fact;

/**
 * The state of a node's connection to qnetd.
 *
 * @param obstacle why a TCP connection to qnetd fails; empty if it succeeds
 * @param certificateEndsMs when this node's certificate expires, in ms since the epoch; 0 without TLS or if it is
 *     unknown
 */
public record QdeviceFacts(String host, int port, String obstacle, long certificateEndsMs) {}

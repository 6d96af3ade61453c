package org.quorate.diagnosis.fact;

/**
 * @param obstacle why no TCP connection to the server is made; empty if one is
 * @param certificateEndsMs of this node's, since 1970; 0 without TLS, or if it is unknown
 */
public record QuorumDevice(String host, int port, String obstacle, long certificateEndsMs) {}

package org.quorate.knet;

/**
 * A datagram that is ready for the wire, encrypted if the links are, for somebody else to send later.
 *
 * @param link 0..7
 * @param hostId its destination
 * @param bytes not to be changed, for several destinations share them
 */
@SuppressWarnings("ArrayRecordComponent")
public record PreparedDatagram(int link, int hostId, byte[] bytes) {}

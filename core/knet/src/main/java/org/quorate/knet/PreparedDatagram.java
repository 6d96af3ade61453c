package org.quorate.knet;

/**
 * A datagram that is ready for the wire and is sent later by someone else. It is encrypted if the links are.
 *
 * @param link 0..7
 * @param hostId the destination
 * @param bytes must not be modified, because several destinations share the array
 */
@SuppressWarnings("ArrayRecordComponent")
public record PreparedDatagram(int link, int hostId, byte[] bytes) {}

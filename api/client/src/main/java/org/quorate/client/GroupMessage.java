package org.quorate.client;

/**
 * A message that every member of the group receives in the same order.
 *
 * @param sender the member that sent it, which may be this process
 * @param content the payload; the receiver owns the array
 */
public record GroupMessage(Member sender, byte[] content) {}

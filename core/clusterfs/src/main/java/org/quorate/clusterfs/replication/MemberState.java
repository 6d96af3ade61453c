package org.quorate.clusterfs.replication;

import org.quorate.clusterfs.message.ProcessId;

/**
 * The state that a member sent in an exchange.
 *
 * @param body must not be modified
 */
public record MemberState(ProcessId member, byte[] body) {}

package org.quorate.clusterfs.replication;

import org.quorate.clusterfs.message.CpgProcessId;

/**
 * The state that a member sent in an exchange.
 *
 * @param body must not be modified
 */
public record MemberSyncState(CpgProcessId member, byte[] body) {}

package org.quorate.clusterfs.replication;

import org.quorate.clusterfs.message.CpgProcessId;

/** A message as the group delivers it. Its bytes must not be modified afterwards. */
public record DeliveredMessage(CpgProcessId sender, byte[] message) {}

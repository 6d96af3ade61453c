package org.quorate.clusterfs.replication;

import org.quorate.clusterfs.message.ProcessId;

/** A message as the group delivers it. Its bytes must not be modified afterwards. */
public record Delivered(ProcessId sender, byte[] message) {}

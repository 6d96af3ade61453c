package org.quorate.clusterfs.replication;

import org.quorate.clusterfs.message.ProcessId;

/** A message as the group delivers it. Nobody changes its bytes afterwards. */
public record Delivered(ProcessId sender, byte[] message) {}

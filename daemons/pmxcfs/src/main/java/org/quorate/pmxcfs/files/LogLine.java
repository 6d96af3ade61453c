package org.quorate.pmxcfs.files;

/**
 * A line that a client submits to the cluster log (spec 60 §5.4). The texts are UTF-8 by convention only, and must not
 * be modified afterwards.
 *
 * @param priority the syslog priority, 0..7
 * @param ident the acting user
 */
public record LogLine(int priority, byte[] ident, byte[] tag, byte[] message) {}

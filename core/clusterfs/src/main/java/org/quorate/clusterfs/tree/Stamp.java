package org.quorate.clusterfs.tree;

/**
 * The writer and the time of an operation.
 *
 * @param writer the sender's node ID as the group reported it, or 0 in local mode and for local imports; unsigned
 * @param mtime the sender's clock in seconds, from the message; unsigned
 * @param localSeconds this node's clock in seconds, used only for the age of locks; it is never shown, so a monotonic
 *     clock is best
 */
public record Stamp(int writer, int mtime, long localSeconds) {}

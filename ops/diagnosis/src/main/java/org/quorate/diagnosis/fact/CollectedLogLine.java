package org.quorate.diagnosis.fact;

/**
 * A line of corosync's log.
 *
 * @param atMs the time, in ms since the epoch
 * @param level the log level, such as {@code warning}
 * @param text the message without the subsystem tag
 */
public record CollectedLogLine(long atMs, String level, String text) {}

package org.quorate.diagnosis.fact;

/**
 * @param atMs since 1970
 * @param level such as {@code warning}
 * @param text without the subsystem's tag
 */
public record LogLine(long atMs, String level, String text) {}

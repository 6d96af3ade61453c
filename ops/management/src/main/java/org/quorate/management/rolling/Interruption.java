package org.quorate.management.rolling;

/**
 * A service or a guest that a turn stops.
 *
 * @param text a sentence that says on which node, why, and whether it starts again
 */
public record Interruption(String sid, String text) {}

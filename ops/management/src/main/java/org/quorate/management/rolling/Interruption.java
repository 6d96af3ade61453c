package org.quorate.management.rolling;

/**
 * A service or a guest that a turn stops.
 *
 * @param key is equal for two interruptions if the operator who has accepted one has accepted the other
 * @param text a sentence that says on which node, why, and whether it starts again
 */
public record Interruption(String key, String text) {}

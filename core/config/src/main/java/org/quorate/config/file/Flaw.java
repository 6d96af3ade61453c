package org.quorate.config.file;

/**
 * What the parser refuses.
 *
 * @param line counted from 1; 0 if it is about the whole file
 * @param key of the map that the line was to set; empty if there is none
 */
public record Flaw(String file, int line, String key, String reason, String remedy) {}

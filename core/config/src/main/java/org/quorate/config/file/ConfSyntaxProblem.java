package org.quorate.config.file;

/**
 * A syntax error that the parser found, with a suggested fix.
 *
 * @param line the line number, starting at 1; 0 if the error concerns the whole file
 * @param key the cmap key that the line was meant to set; empty if there is none
 */
public record ConfSyntaxProblem(String file, int line, String key, String reason, String remedy) {}

package org.quorate.config.host;

/**
 * A failed system call.
 *
 * @param number the errno
 * @param text the strerror text, for example {@code No such file or directory}
 */
public record SystemError(int number, String text) {}

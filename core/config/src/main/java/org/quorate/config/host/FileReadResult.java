package org.quorate.config.host;

/** The result of reading a whole file. */
public sealed interface FileReadResult {
    /** The content of the file. Callers must not modify it. */
    record Content(byte[] bytes) implements FileReadResult {}

    /** The file could not be opened. */
    record NotOpened(SystemError error) implements FileReadResult {}

    /** The file could be opened but not read, as is the case for a directory. */
    record NotRead(SystemError error) implements FileReadResult {}
}

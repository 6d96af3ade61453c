package org.quorate.management.spi;

import java.io.IOException;
import java.nio.file.Path;
import org.quorate.config.reading.ConfigurationResult;

/** Reads a corosync.conf as the corosync of a machine would at its start, with that machine's name, addresses and key. */
public interface CorosyncConfReader {
    ConfigurationResult read(Path file);

    /** Reads a file that is not written yet. */
    ConfigurationResult read(byte[] content) throws IOException;
}

package org.quorate.management.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.config.reading.ConfigurationReader;
import org.quorate.config.reading.ConfigurationResult;
import org.quorate.host.LocalHostEnvironment;
import org.quorate.host.StandardPaths;
import org.quorate.management.spi.CorosyncConfReader;

/** Reads a corosync.conf for this machine. */
final class LinuxCorosyncConfReader implements CorosyncConfReader {
    @Override
    public ConfigurationResult read(Path file) {
        return ConfigurationReader.read(file.toString(), new LocalHostEnvironment("/", null));
    }

    @Override
    public ConfigurationResult read(byte[] content) throws IOException {
        Path file = Files.createTempFile(StandardPaths.PMXCFS_RUN, "corosync", ".conf");
        try {
            return read(Files.write(file, content));
        } finally {
            Files.delete(file);
        }
    }
}

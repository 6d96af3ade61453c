package org.quorate.ha.daemons.mux;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.quorate.ha.StatusVersion;
import org.quorate.posix.file.DurableFile;

/** Carries the newest version of manager_status that a guard knows across a shutdown of the cluster, as one line {@code TERM COUNTER}. */
record VersionFile(Path path) {
    void write(StatusVersion version) throws IOException {
        DurableFile.replace(path, (version.term() + " " + version.counter() + "\n").getBytes(US_ASCII), "rw-------");
    }

    /**
     * Reads the file, and deletes it durably. If it came back after a power loss, the next guard would vouch for a version that its
     * predecessor had long left behind.
     *
     * @return nothing if the file is missing or malformed
     */
    Optional<StatusVersion> take() throws IOException {
        if (!Files.exists(path)) {
            return Optional.empty();
        }
        String line = new String(Files.readAllBytes(path), US_ASCII);
        Files.delete(path);
        DurableFile.syncName(path);
        return Optional.of(line)
                .filter(text -> text.matches("[0-9]{1,18} [0-9]{1,18}\n"))
                .map(text -> text.strip().split(" ", -1))
                .map(words -> new StatusVersion(Long.parseLong(words[0]), Long.parseLong(words[1])));
    }
}

package org.quorate.agent.alerts.linux;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.agent.alerts.AlertLedger;
import org.quorate.diagnosis.probe.FactsJson;
import org.quorate.host.Sha256;
import org.quorate.posix.file.DurableFile;

/** Keeps a node's ledger across restarts. The file is written only when the ledger has changed. */
final class LedgerFile {
    private static final int VERSION = 1;

    /** @param owner a hash of the key, so that the ledger of an earlier cluster or set of targets is not used */
    record Content(int version, String owner, AlertLedger.@Nullable Snapshot ledger) {}

    private final Path file;
    private final String owner;
    private AlertLedger.@Nullable Snapshot stored;

    LedgerFile(Path file, AlertSettings settings) {
        this.file = file;
        this.owner = Sha256.hex(settings.key().getBytes(UTF_8));
    }

    /** Throws if the file is damaged, or of another version. */
    Optional<AlertLedger.Snapshot> read() throws IOException {
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        Content content = FactsJson.MAPPER.readValue(Files.readAllBytes(file), Content.class);
        if (content == null || content.version != VERSION) {
            throw new IOException(file + " is not of version " + VERSION);
        }
        stored = content.owner.equals(owner) ? content.ledger : null;
        return Optional.ofNullable(stored);
    }

    void write(AlertLedger.Snapshot ledger) throws IOException {
        if (!ledger.equals(stored)) {
            replacePrivately(file, FactsJson.MAPPER.writeValueAsBytes(new Content(VERSION, owner, ledger)));
            stored = ledger;
        }
    }

    static void replacePrivately(Path file, byte[] content) throws IOException {
        DurableFile.createDirectories(Objects.requireNonNull(file.getParent()));
        DurableFile.discardUnfinished(file);
        DurableFile.replace(file, content, "rw-------");
    }
}

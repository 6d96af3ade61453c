package org.quorate.agent.alerts.linux;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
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

    /** Moves a file aside that is damaged or of another version, and throws. Any failure can thus be retried. */
    Optional<AlertLedger.Snapshot> read() throws IOException {
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        Content content;
        try {
            content = FactsJson.MAPPER.readValue(Files.readAllBytes(file), Content.class);
        } catch (JsonProcessingException damaged) {
            content = null;
        }
        if (content == null || content.version != VERSION) {
            Path aside = Files.move(file, Path.of(file + ".unreadable"), StandardCopyOption.REPLACE_EXISTING);
            throw new IOException("the ledger is damaged or not of version " + VERSION + ", and is now " + aside);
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

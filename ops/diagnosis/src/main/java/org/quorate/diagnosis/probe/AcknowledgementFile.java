package org.quorate.diagnosis.probe;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.diagnosis.fact.Acknowledgement;
import org.quorate.posix.file.DurableFile;

/** The acknowledgements that one node stores. The file is on its own disk, because /etc/pve is unavailable during many incidents. */
public final class AcknowledgementFile {
    private static final Path OF_THE_MACHINE = Path.of("/var/lib/quorate");
    private static final int VERSION = 1;
    private static final int MAX_BYTES = 128 << 10;

    record Content(int version, List<Acknowledgement> acknowledged) {}

    private final Path directory;
    private final Path file;

    public AcknowledgementFile(Path directory) {
        this.directory = directory;
        this.file = directory.resolve("acknowledged.json");
    }

    public static AcknowledgementFile of(NodePaths nodePaths) {
        NodePaths.LocalClusterNode localNode = nodePaths.localNode();
        return new AcknowledgementFile(localNode == null ? OF_THE_MACHINE : localNode.state());
    }

    public List<Acknowledgement> read() throws IOException {
        Content content;
        try (InputStream in = Files.newInputStream(file)) {
            content = FactsJson.MAPPER.readValue(in.readNBytes(MAX_BYTES), Content.class);
        } catch (NoSuchFileException none) {
            return List.of();
        } catch (JsonProcessingException damaged) {
            throw new IOException(file + " is damaged; delete it, and acknowledge the warnings again", damaged);
        }
        if (content == null || content.version() != VERSION) {
            throw new IOException(
                    file + " is not of version " + VERSION + "; delete it, and acknowledge the warnings again");
        }
        return content.acknowledged().stream().filter(Objects::nonNull).toList();
    }

    /** Lets the caller edit the list, and stores it atomically. Concurrent commands take turns. */
    public void update(Consumer<List<Acknowledgement>> edit) throws IOException {
        DurableFile.createDirectories(directory);
        try (FileChannel lock = FileChannel.open(
                        directory.resolve("acknowledged.lock"),
                        Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
                FileLock _ = lock.lock()) {
            List<Acknowledgement> all = new ArrayList<>(read());
            edit.accept(all);
            byte[] content = (FactsJson.MAPPER.writeValueAsString(new Content(VERSION, all)) + '\n').getBytes(UTF_8);
            if (all.size() > Acknowledgement.MAX_PER_NODE || content.length > MAX_BYTES) {
                throw new IOException("a node stores at most " + Acknowledgement.MAX_PER_NODE + " acknowledgements in "
                        + (MAX_BYTES >> 10) + " KiB; withdraw some with --unacknowledge");
            }
            // The doctor of every user reads the file while quorate-api is not running.
            DurableFile.replace(file, content, "rw-r--r--");
        }
    }
}

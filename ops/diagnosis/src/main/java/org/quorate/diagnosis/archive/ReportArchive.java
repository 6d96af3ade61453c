package org.quorate.diagnosis.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.probe.FactsJson;

/**
 * The archive of {@code quorate report}, as {@link ReportArchiveReader} has read it. docs/reference/report-archive.md#format describes the format.
 *
 * @param attachments the text of the other members that the caller has asked for, by name
 */
public record ReportArchive(ClusterFacts facts, Map<String, String> attachments) {
    static final String MANIFEST = "manifest.json";
    static final String FACTS = "facts.json";
    static final String SCHEMA = "quorate.report";

    /** The version changes only if an older release would misread the archive. New members and new facts leave it as it is. */
    static final int VERSION = 1;

    /**
     * Creates an archive that only its owner can read. A failure leaves no file behind.
     *
     * @param facts the JSON of {@link ClusterFacts}
     * @param attachments the text of the other members, by name
     * @throws java.nio.file.FileAlreadyExistsException if anything has that name, even a dangling symbolic link
     */
    public static void write(Path file, JsonNode facts, Map<String, String> attachments) throws IOException {
        JsonNode manifest =
                FactsJson.MAPPER.createObjectNode().put("schema", SCHEMA).put("version", VERSION);
        OutputStream created = Channels.newOutputStream(Files.newByteChannel(
                file,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))));
        try (created;
                ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(created))) {
            add(zip, MANIFEST, manifest + "\n");
            add(zip, FACTS, facts + "\n");
            for (Map.Entry<String, String> attachment : attachments.entrySet()) {
                add(zip, attachment.getKey(), attachment.getValue());
            }
        } catch (IOException incomplete) {
            Files.deleteIfExists(file);
            throw incomplete;
        }
    }

    private static void add(ZipOutputStream zip, String name, String text) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        zip.write(text.getBytes(UTF_8));
        zip.closeEntry();
    }
}

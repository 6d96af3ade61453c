package org.quorate.diagnosis.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.diagnosis.probe.FactsJson;

class ReportArchiveTest {
    private static final String MANIFEST = "{\"schema\":\"quorate.report\",\"version\":1}";
    private static final String FACTS =
            "{\"own\":{\"id\":1,\"name\":\"a\",\"facts\":{\"later\":1,\"events\":[{\"kind\":\"LATER\"}]}},\"answers\":[{\"id\":1}]}";

    @TempDir
    private Path directory;

    @Test
    void anArchiveIsPrivateAndWhatALaterReleaseAddsIsIgnored() throws IOException {
        Path file = directory.resolve("report.zip");
        ReportArchive.write(file, FactsJson.MAPPER.readTree(FACTS), Map.of("wanted", "text", "../other", ""));

        ReportArchive archive = ReportArchiveReader.read(file, "wanted");

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(archive.facts().own().facts().events()).isEmpty();
        assertThat(archive.attachments()).isEqualTo(Map.of("wanted", "text"));
    }

    @Test
    void aSymbolicLinkIsNotFollowed() throws IOException {
        Path link = Files.createSymbolicLink(directory.resolve("link"), directory.resolve("target"));

        assertThatThrownBy(() -> ReportArchive.write(link, FactsJson.MAPPER.readTree(FACTS), Map.of()))
                .isInstanceOf(FileAlreadyExistsException.class);
        assertThat(directory.resolve("target")).doesNotExist();
    }

    @Test
    void foreignAndDamagedFilesAreRefused() throws IOException {
        byte[] good = report(FACTS);
        byte[] flipped = good.clone();
        flipped[50] ^= 1;

        assertRefused("plain text".getBytes(UTF_8), "not a zip file");
        assertRefused(zip("other", ""), "it has no manifest.json");
        assertRefused(zip("manifest.json", "[]"), "lacks the schema");
        assertRefused(zip("manifest.json", MANIFEST.replace('1', '2')), "has version 2");
        assertRefused(Arrays.copyOf(good, 60), "truncated");
        assertRefused(flipped, "damaged");
        assertThatThrownBy(() -> ReportArchiveReader.read(directory)).hasMessageContaining("not a regular file");
    }

    @Test
    void hostileFactsAreRefused() throws IOException {
        assertRefused(report("{\u001b"), "facts.json is not valid JSON");
        assertRefused(report(""), "needs the members");
        assertRefused(report("[".repeat(100)), "exceeds a limit");
        assertRefused(report(FACTS.replace("\"later\":1", "\"taken_ms\":[]")), "own.facts.taken_ms");
        assertRefused(report(FACTS.replace("[{\"id\":1}]", "[" + "{},".repeat(256) + "{}]")), "more than 256 nodes");
        assertRefused(
                report(FACTS.replace("\"answers\"", "\"practice\":\" --dir x; reboot\",\"answers\"")), "practice");
        assertRefused(zip("\u001b[2J", " ".repeat(25 << 20)), "its member ?[2J has more than 24 MiB");
    }

    private void assertRefused(byte[] content, String reason) throws IOException {
        Path file = Files.write(directory.resolve("bad.zip"), content);
        assertThatThrownBy(() -> ReportArchiveReader.read(file))
                .isInstanceOf(InvalidReportException.class)
                .hasMessageContaining(reason);
    }

    private static byte[] report(String facts) throws IOException {
        return zip("manifest.json", MANIFEST, "facts.json", facts);
    }

    private static byte[] zip(String... namesAndTexts) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (int i = 0; i < namesAndTexts.length; i += 2) {
                zip.putNextEntry(new ZipEntry(namesAndTexts[i]));
                zip.write(namesAndTexts[i + 1].getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }
}

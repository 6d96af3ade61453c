package org.quorate.diagnosis.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.probe.FactsJson;

/** Reads the archive of {@code quorate report}. The file may come from anybody, so nothing is extracted, and all sizes are limited. */
public final class ReportArchiveReader {
    /** The limit of the file, and of all its members together after decompression. */
    private static final int MAX_BYTES = 64 << 20;

    /** The facts of a node with a full event log have about 0.5 MiB and 40,000 tokens. */
    private static final int MAX_MEMBER_BYTES = 24 << 20;

    private static final int MAX_TOKENS = 1_500_000;
    private static final int MAX_DEPTH = 32;
    private static final int MAX_MEMBERS = 100;
    private static final int MAX_NODES = 256;

    /** Commands contain {@link ClusterFacts#localDirOption} as it is, so it must be no more than one option with one shell word. */
    private static final Pattern DIRECTORY_OPTION =
            Pattern.compile("| --dir ([\\w@%+=:,./-]++|'[^']*+'(?:\\\\''[^']*+')*+)");

    private static final String NO_REPORT = "it is not an archive of 'quorate report': ";
    private static final String GET_ANOTHER = "; copy it again, or create a new one with 'quorate report'";

    private static final ObjectMapper BOUNDED = new ObjectMapper(JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxTokenCount(MAX_TOKENS)
                    .maxNestingDepth(MAX_DEPTH)
                    .build())
            .build());

    private ReportArchiveReader() {}

    /**
     * Reads an archive.
     *
     * @param attachments the names of the members to return besides the facts, if the archive has them
     * @throws InvalidReportException if the file is damaged, too large, or of another kind
     */
    public static ReportArchive read(Path file, String... attachments) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        if (!attributes.isRegularFile()) {
            throw new InvalidReportException("it is not a regular file; name the zip file that 'quorate report' wrote");
        }
        if (attributes.size() > MAX_BYTES) {
            throw tooLarge("it has", MAX_BYTES);
        }
        Set<String> wanted = new HashSet<>(Set.of(attachments));
        wanted.addAll(Set.of(ReportArchive.MANIFEST, ReportArchive.FACTS));
        Map<String, byte[]> members;
        try (ZipInputStream zip = new ZipInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            members = members(zip, wanted);
        } catch (EOFException truncated) {
            throw new InvalidReportException("it is truncated" + GET_ANOTHER);
        } catch (ZipException | IllegalArgumentException damaged) {
            throw new InvalidReportException("it is damaged (" + damaged.getMessage() + ')' + GET_ANOTHER);
        }
        requireKnownFormat(json(members, ReportArchive.MANIFEST));
        ClusterFacts facts = facts(json(members, ReportArchive.FACTS));
        Map<String, String> texts = new HashMap<>();
        members.forEach((name, bytes) -> texts.put(name, new String(bytes, UTF_8)));
        return new ReportArchive(facts, texts);
    }

    /** Reads the other members too, which verifies their checksums. */
    private static Map<String, byte[]> members(ZipInputStream zip, Set<String> wanted) throws IOException {
        Map<String, byte[]> members = new HashMap<>();
        Set<String> seen = new HashSet<>();
        long totalBytes = 0;
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
            if (!seen.add(entry.getName())) {
                throw new InvalidReportException(NO_REPORT + "it has two members named " + entry.getName());
            }
            if (seen.size() > MAX_MEMBERS) {
                throw new InvalidReportException(NO_REPORT + "it has more than " + MAX_MEMBERS + " members");
            }
            byte[] bytes = content(zip, entry.getName());
            totalBytes += bytes.length;
            if (totalBytes > MAX_BYTES) {
                throw tooLarge("its members together have", MAX_BYTES);
            }
            if (wanted.contains(entry.getName())) {
                members.put(entry.getName(), bytes);
            }
        }
        if (seen.isEmpty()) {
            throw new InvalidReportException(NO_REPORT + "it is not a zip file, or is empty");
        }
        return members;
    }

    private static byte[] content(InputStream member, String name) throws IOException {
        byte[] bytes = member.readNBytes(MAX_MEMBER_BYTES + 1);
        if (bytes.length > MAX_MEMBER_BYTES) {
            throw tooLarge("its member " + name + " has", MAX_MEMBER_BYTES);
        }
        return bytes;
    }

    private static InvalidReportException tooLarge(String subject, int limitBytes) {
        return new InvalidReportException("it is too large: " + subject + " more than " + (limitBytes >> 20)
                + " MiB; 'quorate report --local' writes a smaller one");
    }

    /** Removes a member from the map, and parses it. */
    private static JsonNode json(Map<String, byte[]> members, String name) throws IOException {
        byte[] bytes = members.remove(name);
        if (bytes == null) {
            throw new InvalidReportException(NO_REPORT + "it has no " + name);
        }
        try {
            return BOUNDED.readTree(bytes);
        } catch (StreamConstraintsException excessive) {
            throw new InvalidReportException(name + " exceeds a limit: " + excessive.getOriginalMessage());
        } catch (JsonProcessingException malformed) {
            throw new InvalidReportException(name + " is not valid JSON: " + malformed.getOriginalMessage());
        }
    }

    private static void requireKnownFormat(JsonNode manifest) throws InvalidReportException {
        JsonNode version = manifest.path("version");
        if (!manifest.path("schema").asText().equals(ReportArchive.SCHEMA) || !version.isInt()) {
            throw new InvalidReportException(NO_REPORT + ReportArchive.MANIFEST + " lacks the schema "
                    + ReportArchive.SCHEMA + " or its version");
        }
        if (version.intValue() != ReportArchive.VERSION) {
            throw new InvalidReportException("its format has version " + version + ", and this release reads version "
                    + ReportArchive.VERSION + "; use the release that wrote it, or a later one");
        }
    }

    /** Converts the JSON of {@link ClusterFacts}, which may be that of another release. */
    public static ClusterFacts facts(JsonNode json) throws InvalidReportException {
        JsonNode answers = json.path("answers");
        if (!json.path("own").path("facts").isObject() || !answers.isArray() || answers.isEmpty()) {
            throw invalidFacts("it needs the members own.facts and answers");
        }
        if (answers.size() > MAX_NODES) {
            throw invalidFacts("it has more than " + MAX_NODES + " nodes");
        }
        if (!DIRECTORY_OPTION.matcher(json.path("practice").asText("")).matches()) {
            throw invalidFacts("practice is not of the form ' --dir DIRECTORY'");
        }
        FactsJson.removeUnknownEvents(json.path("own").path("facts"));
        answers.forEach(answer -> FactsJson.removeUnknownEvents(answer.path("facts")));
        try {
            return FactsJson.MAPPER.treeToValue(json, ClusterFacts.class);
        } catch (JsonProcessingException wrong) {
            throw invalidFacts(
                    wrong instanceof JsonMappingException mapping
                                    && !mapping.getPath().isEmpty()
                            ? "the value of " + path(mapping) + " is not of the expected kind"
                            : wrong.getOriginalMessage());
        }
    }

    private static String path(JsonMappingException failure) {
        return failure.getPath().stream()
                .map(step -> step.getFieldName() != null ? step.getFieldName() : Integer.toString(step.getIndex()))
                .collect(Collectors.joining("."));
    }

    private static InvalidReportException invalidFacts(String reason) {
        return new InvalidReportException(ReportArchive.FACTS + " is invalid: " + reason);
    }
}

package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.RequiredPrograms.requireProgram;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs shellcheck on every file of the repository whose name ends in {@code .sh} or whose shebang names a shell. */
@Tag("scripts")
class ShellScriptsTest {
    private static final Path SOURCES = Path.of("../..").toAbsolutePath().normalize();
    private static final Set<String> NOT_SOURCES = Set.of(".git", "target", "dist");
    private static final Pattern SHEBANG = Pattern.compile("#!.*[/ ](ba|da)?sh\\b");
    private static final int SHEBANG_BYTES = 80;
    private static final int LIMIT_SECONDS = 600;

    @Test
    void shellcheckFindsNothing() throws IOException {
        requireProgram("shellcheck");
        List<String> scripts = new ArrayList<>();
        collect(SOURCES, scripts);
        assertThat(scripts).contains("quorate", "check", "packaging/jdk.sh", "packaging/debian/postinst");

        List<String> words = new ArrayList<>(
                List.of("env", "-C", SOURCES.toString(), "shellcheck", "--external-sources", "--format=gcc"));
        words.addAll(scripts);
        ExternalCommand.Outcome outcome = new ExternalCommand(words).run(LIMIT_SECONDS);
        assertThat(outcome.stdout() + outcome.stderr()).isEmpty();
        assertThat(outcome.exit()).isZero();
    }

    /** Does not enter build directories, because other tests create and delete files there. */
    private static void collect(Path directory, List<String> scripts) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.sorted().toList()) {
                if (Files.isSymbolicLink(entry)
                        || NOT_SOURCES.contains(entry.getFileName().toString())) {
                    continue;
                }
                if (Files.isDirectory(entry)) {
                    collect(entry, scripts);
                } else if (Files.isRegularFile(entry) && isScript(entry)) {
                    scripts.add(SOURCES.relativize(entry).toString());
                }
            }
        }
    }

    private static boolean isScript(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            String start = new String(in.readNBytes(SHEBANG_BYTES), StandardCharsets.ISO_8859_1);
            return file.toString().endsWith(".sh") || SHEBANG.matcher(start).lookingAt();
        }
    }
}

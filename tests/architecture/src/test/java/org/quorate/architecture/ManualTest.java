package org.quorate.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Keeps the manual short, and about the present release. */
class ManualTest {
    private static final int MAX_OPERATING_WORDS = 26_000;

    /** The releases and builds before 1.1.0, unlike the dashboard's preview of an action. */
    private static final Pattern OLD_BUILD = Pattern.compile(
            "(?i)\\bpreviews?\\s+[123]\\b|\\b(the|three)\\s+previews\\b|\\brelease\\s+1\\.0\\b|(?<![\\d.])1\\.0\\.0\\b");

    private final Map<String, String> pages = new TreeMap<>();

    ManualTest() throws IOException {
        for (Path file : RepositoryFiles.all()) {
            if (file.toString().endsWith(".md")) {
                pages.put(RepositoryFiles.ROOT.relativize(file).toString(), Files.readString(file));
            }
        }
    }

    @Test
    void theOperatingPagesStayWithinTheirLength() {
        long words = pages.entrySet().stream()
                .filter(page -> page.getKey().startsWith("docs/operating/"))
                .mapToLong(page ->
                        matches(Pattern.compile("\\S+"), page.getValue()).size())
                .sum();
        assertThat(words)
                .as("the words of docs/operating; move details to docs/reference")
                .isBetween(1L, (long) MAX_OPERATING_WORDS);
    }

    @Test
    void onlyTheChangelogNamesOldBuilds() {
        assertThat(pages.entrySet())
                .filteredOn(page -> OLD_BUILD.matcher(page.getValue()).find())
                .extracting(Map.Entry::getKey)
                .containsExactly("CHANGELOG.md");
    }

    @Test
    void theReadmeNamesTheVersionsThatTheReleaseFollows() throws IOException {
        List<String> rows = Files.readAllLines(RepositoryFiles.ROOT.resolve(
                        "platform/host/src/main/resources/org/quorate/host/followed-versions"))
                .stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.replaceFirst("(\\S+) +(\\S+).*", "| `$1` | $2 |"))
                .toList();
        assertThat(rows).isNotEmpty();
        assertThat(pages.get("README.md")).contains("|---|---|\n" + String.join("\n", rows) + "\n\n");
    }

    /** A clone may have no tags. Only the newest entry can lack its commit, because {@code ./release} adds it afterwards. */
    @Test
    void theChangelogNamesTheCommitOfEachEarlierRelease() {
        List<String> beginnings = matches(Pattern.compile("(?m)^## .*\n\n.*"), pages.getOrDefault("CHANGELOG.md", ""));
        assertThat(beginnings.stream().skip(1))
                .isNotEmpty()
                .allMatch(beginning -> beginning.matches("## .*\n\nThis release is the commit `[0-9a-f]{40}`\\."));
    }

    private static List<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group).toList();
    }
}

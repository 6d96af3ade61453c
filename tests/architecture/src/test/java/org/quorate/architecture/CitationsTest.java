package org.quorate.architecture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Checks that everything that comments and pages cite exists. {@code spec 20 §5.4} is a section of the page in
 * docs/internals/protocol whose name begins with 20, and {@code docs/reference/differences.md 3} is a row of that page.
 */
class CitationsTest {
    private static final Path ROOT = RepositoryFiles.ROOT;
    private static final Path PROTOCOL = ROOT.resolve("docs/internals/protocol");

    private static final Pattern MAY_CITE = Pattern.compile(".*\\.(java|md|sh|c|txt)|[a-z]+");

    /** Matches a line break and the comment marker after it, so that a citation may continue on the next line. */
    private static final Pattern LINE_BREAK = Pattern.compile("\\R\\s*(\\*(?!/)|//|#(?!#))?\\s*");

    private static final String SECTIONS = "((?:(?:[\\s,–-]|and|to)*§\\d+(?:\\.\\d+)*)*)";
    private static final Pattern SPEC = Pattern.compile("\\bspec (\\d\\d)\\b" + SECTIONS);
    private static final Pattern OTHER_PAGE = Pattern.compile("(?<![\\d.])([1-8]0|75)\\b(?= §)" + SECTIONS);
    private static final Pattern SECTION = Pattern.compile("§(\\d+(?:\\.\\d+)*)");
    private static final Pattern DIFFERENCE = Pattern.compile("differences\\.md[ #](\\d+)");
    private static final Pattern LINK = Pattern.compile("]\\(([^):#\\s]*)(?:#([^)\\s]+))?\\)");

    private static final Pattern HEADING = Pattern.compile("(?m)^#{1,4} (.*)$");
    private static final Pattern NUMBERED = Pattern.compile("(\\d+(?:\\.\\d+)*)\\.? .*");
    private static final Pattern ANCHOR = Pattern.compile("<a id=\"([^\"]+)\">");

    private static final Pattern CODE = Pattern.compile("`[^`]*`");

    /** The contents of the files that cite something or can be linked to, by path. */
    private static final Map<Path, String> TEXTS = new TreeMap<>();

    /** The section numbers of each protocol page, by the number of the page. */
    private static final Map<String, Set<String>> PAGES = new TreeMap<>();

    @BeforeAll
    static void read() throws IOException {
        for (Path file : RepositoryFiles.all()) {
            if (MAY_CITE.matcher(file.getFileName().toString()).matches()) {
                String text = new String(Files.readAllBytes(file), UTF_8);
                if (text.contains("spec ")
                        || text.contains("differences.md")
                        || file.toString().endsWith(".md")) {
                    TEXTS.put(file, text);
                }
            }
        }
        TEXTS.forEach((file, text) -> {
            if (PROTOCOL.equals(file.getParent())
                    && Character.isDigit(pageOf(file).charAt(0))) {
                Set<String> sections = new HashSet<>();
                for (String heading : all(HEADING, text)) {
                    Matcher numbered = NUMBERED.matcher(heading);
                    if (numbered.matches()) {
                        sections.add(numbered.group(1));
                    }
                }
                PAGES.put(pageOf(file), sections);
            }
        });
        assertThat(PAGES).hasSize(9);
    }

    private static String pageOf(Path file) {
        return file.getFileName().toString().substring(0, 2);
    }

    private static List<String> all(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(found -> found.group(1)).toList();
    }

    @Test
    void sectionsAreThere() {
        List<String> missing = new ArrayList<>();
        int citations = 0;
        for (Map.Entry<Path, String> entry : TEXTS.entrySet()) {
            Path file = entry.getKey();
            String text = LINE_BREAK.matcher(entry.getValue()).replaceAll(" ");
            boolean page = PROTOCOL.equals(file.getParent());
            for (MatchResult cited :
                    (page ? OTHER_PAGE : SPEC).matcher(text).results().toList()) {
                citations++;
                Set<String> sections = PAGES.getOrDefault(cited.group(1), Set.of());
                if (sections.isEmpty() || !sections.containsAll(all(SECTION, cited.group(2)))) {
                    missing.add(ROOT.relativize(file) + ": " + cited.group());
                }
            }
            if (page && PAGES.containsKey(pageOf(file))) {
                for (String own : all(SECTION, OTHER_PAGE.matcher(text).replaceAll(""))) {
                    if (!PAGES.getOrDefault(pageOf(file), Set.of()).contains(own)) {
                        missing.add(ROOT.relativize(file) + ": §" + own);
                    }
                }
            }
        }
        assertThat(missing).isEmpty();
        assertThat(citations).isGreaterThan(500);
    }

    @Test
    void differencesAreThere() {
        Set<String> rows = anchors(ROOT.resolve("docs/reference/differences.md"));
        List<String> missing = new ArrayList<>();
        TEXTS.forEach((file, text) -> {
            for (String number : all(DIFFERENCE, LINE_BREAK.matcher(text).replaceAll(" "))) {
                if (!rows.contains(number)) {
                    missing.add(ROOT.relativize(file) + ": differences.md " + number);
                }
            }
        });
        assertThat(missing).isEmpty();
    }

    @Test
    void differencesAreNumberedWithoutGapsOrRepeats() throws IOException {
        List<Integer> rows = all(ANCHOR, Files.readString(ROOT.resolve("docs/reference/differences.md"))).stream()
                .map(Integer::valueOf)
                .sorted()
                .toList();
        assertThat(rows)
                .isNotEmpty()
                .isEqualTo(IntStream.rangeClosed(1, rows.size()).boxed().toList());
    }

    @Test
    void linksBetweenPagesLeadSomewhere() {
        List<String> broken = new ArrayList<>();
        TEXTS.forEach((file, text) -> {
            if (file.toString().endsWith(".md")) {
                for (MatchResult link : LINK.matcher(
                                CODE.matcher(text.replace('\n', ' ')).replaceAll(""))
                        .results()
                        .toList()) {
                    Path to = link.group(1).isEmpty()
                            ? file
                            : file.resolveSibling(link.group(1)).normalize();
                    boolean found = Files.exists(to)
                            && (link.group(2) == null || anchors(to).contains(link.group(2)));
                    if (!found) {
                        broken.add(ROOT.relativize(file) + ": " + link.group());
                    }
                }
            }
        });
        assertThat(broken).isEmpty();
    }

    /** Returns the link targets in a page: its headings, as GitHub names them, and its explicit anchors. */
    private static Set<String> anchors(Path file) {
        String page = TEXTS.getOrDefault(file, "");
        Set<String> anchors = new HashSet<>(all(ANCHOR, page));
        for (String heading : all(HEADING, page)) {
            anchors.add(heading.toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N} _-]", "")
                    .replace(' ', '-'));
        }
        return anchors;
    }
}

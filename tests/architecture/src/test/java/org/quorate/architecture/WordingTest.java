package org.quorate.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Keeps words out of the manual, the messages and the product's comments for which the field has its own term. */
class WordingTest {
    private static final Path ROOT = RepositoryFiles.ROOT;

    /** Recordings of other programs are not our text. */
    private static final Pattern CHECKED_FILE =
            Pattern.compile(".*\\.md|(?!tests/).*/src/main/.*\\.(java|js|html|json|txt|pl)|packaging/.*|quorate|check");

    /** A phrase may continue on the next line of a paragraph or a comment, or in the next string literal. */
    private static final String SPACE = "(?:\\s+(?:\\*|//|#|\"\\s*\\+\\s*\")?\\s*|\"\\s*\\+\\s*\" )";

    private record Rule(Pattern avoided, String preferred) {
        Rule(String avoided, String preferred) {
            this(Pattern.compile("\\b(?:" + avoided.replace(" ", SPACE) + ")", Pattern.CASE_INSENSITIVE), preferred);
        }
    }

    private static final List<Rule> RULES = List.of(
            new Rule("data bases?\\b", "database"),
            new Rule("name spaces?\\b", "namespace"),
            new Rule("time lines?\\b", "timeline"),
            new Rule("anew\\b", "again"),
            new Rule("for ever\\b", "forever"),
            new Rule("mend(s|ed|ing)?\\b", "fix"),
            new Rule("ailing\\b", "degraded"),
            new Rule("blanks\\b", "spaces"),
            new Rule("parted\\b", "partitioned"),
            new Rule("(stands?|stood|standing) still\\b", "stall"),
            new Rule("(takes?|taken|took) back\\b", "roll back"),
            new Rule("(gives?|gave) up (a|the|that) (node|peer|member)\\b", "evict"),
            new Rule("(node|peer|member)s? (is|are|was|were) given up\\b", "evicted"),
            new Rule("the original(s\\b|'s|[.,;:])", "corosync, pmxcfs or pvecm"),
            new Rule("witness (host|server|machine|device|node)s?\\b", "QDevice or qnetd"),
            new Rule("practice cluster|(a|the) playground\\b", "local cluster"),
            new Rule("(java|the) virtual machine\\b", "JVM"),
            new Rule("archive of loaded classes", "AOT cache"),
            new Rule("(the|its|cluster's) authority's (key|certificate)", "CA"),
            new Rule("has the turn\\b", "holds the lock"),
            new Rule("letGo|(lets?|letting) go\\b", "release"),
            new Rule("(?-i:Pace)\\b", "RoundScheduler"),
            new Rule("custody\\b", "run state"),
            new Rule("testimon(y|ies)\\b", "observation"),
            new Rule("(an|the|this|no|by) invitation\\b", "join token"));

    /** The specification of Proxmox's HA manager uses Proxmox's terms. */
    private static final Path PROXMOX_HA = Path.of("docs/internals/protocol/75-ha.md");

    private static final List<Rule> PROXMOX_HA_TERMS = List.of(
            new Rule(
                    "(frozen|thawed) (service|guest)s?\\b|(service|guest)s? (is|are|stays?) (frozen|thawed)\\b"
                            + "|(freezes?|thaws?) (a|the|its) (service|guest)s?\\b",
                    "paused or resumed, or unmanaged for the state freeze"),
            // One of Proxmox's log lines ends with "multiplexer closed".
            new Rule("multiplexers?\\b(?! closed)", "the guard"));

    @Test
    void theManualAndTheMessagesUseTheTermsOfTheField() throws IOException {
        List<Path> files = checkedFiles();
        List<String> findings = new ArrayList<>();
        for (Path file : files) {
            String text = Files.readString(ROOT.resolve(file));
            findings(RULES, text).forEach(finding -> findings.add(file + ":" + finding));
            if (!file.equals(PROXMOX_HA)) {
                findings(PROXMOX_HA_TERMS, text).forEach(finding -> findings.add(file + ":" + finding));
            }
        }
        assertThat(files)
                .contains(Path.of("README.md"), Path.of("docs/glossary.md"))
                .anyMatch(file -> file.endsWith("Daemon.java"))
                .anyMatch(file -> file.endsWith("panels.js"));
        assertThat(findings).as("see docs/glossary.md").isEmpty();
    }

    @Test
    void aPhraseIsFoundAcrossLinesAndLiteralsButNotInsideAnotherWord() {
        assertThat(findings(RULES, "/**\n * Opens the data\n * base. */ log(\"the ring stood \"\n + \"still\");"))
                .containsExactly("2: write \"database\"", "3: write \"stall\"");
        assertThat(findings(RULES, "We recommend that the original bytes of the database are kept forever."))
                .isEmpty();
    }

    private static List<String> findings(List<Rule> rules, String text) {
        return rules.stream()
                .flatMap(rule -> rule.avoided
                        .matcher(text)
                        .results()
                        .map(found ->
                                text.substring(0, found.start() + 1).lines().count() + ": write \"" + rule.preferred
                                        + '"'))
                .toList();
    }

    private static List<Path> checkedFiles() throws IOException {
        return RepositoryFiles.all().stream()
                .map(ROOT::relativize)
                .filter(file -> CHECKED_FILE.matcher(file.toString()).matches())
                .toList();
    }
}

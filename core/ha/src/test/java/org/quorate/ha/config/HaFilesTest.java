package org.quorate.ha.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.quorate.base.RandomSource;
import org.quorate.ha.HaException;
import org.quorate.ha.status.ManagerStatusJson;

class HaFilesTest {
    private static final String RULES = """
            node-affinity: home
            \tcomment a%3A 5%25 more %C3%A4
            \tnodes n1,n2:5
            \tresources ct:200,vm:100
            \tstrict 1

            resource-affinity: apart
            \tdisable
            \taffinity negative
            \tresources systemd:a.service,vm:101

            """;

    private static final String STATUS = """
            {"master_node":"n1","timestamp":"7","node_status":{"n1":"online"},"node_request":{"n1":{}},"service_status":{"vm:100":\
            {"state":"started","node":"n1","uid":"a","running":"1","cmd":["stop",60],"quorate":"lrm"}},"quorate":{"waiting":{"n2":"unguarded"}}}""";

    private final List<String> warnings = new ArrayList<>();

    @Test
    void aFileIsWrittenAsItWasRead() {
        SectionFile file = SectionFormat.RULES.parse(RULES, warnings::add);
        assertThat(file.get("home").orElseThrow().get("comment")).contains("a: 5% more ä");
        assertThat(Rule.enabledIn(file)).map(Rule::id).containsExactly("home");
        assertThat(file.text()).isEqualTo(RULES);
        assertThat(SectionFormat.RULES
                        .parse(RULES.replace("\n", "\r\n"), warnings::add)
                        .text())
                .isEqualTo(RULES);
        assertThat(warnings).isEmpty();
    }

    @Test
    void whatEditorsLeaveBehindChangesNoMeaning() {
        for (String text : List.of(
                "\uFEFF" + RULES,
                RULES.replace("\n", "\r"),
                RULES.replace("\n", " \n"),
                RULES.replace("\t", "    "),
                RULES.replace("\tstrict", "\t\n\tstrict"),
                RULES.replace("\n\n", "\n\t\n"),
                RULES.strip(),
                RULES + RULES)) {
            assertThat(SectionFormat.RULES.parse(text, warnings::add).text())
                    .as(text)
                    .isEqualTo(RULES);
        }
        assertThat(warnings).isEmpty();
    }

    @Test
    void commentsAndUnknownSectionsSurviveAChange() {
        String text = "# top\n\n# shop\nvm: 100\n\t# why\n\npod: x\n  image a:b\n\n#vm: 101\n#\tstate stopped\n\n";
        SectionFile file = SectionFormat.RESOURCES.parse(text, warnings::add);
        assertThat(file.with(Section.of("vm", "102")).text()).isEqualTo(text + "vm: 102\n\n");
        assertThat(file.without("vm:100").text())
                .contains("# top", "# shop", "# why")
                .doesNotContain("vm: 100");
    }

    @Property(tries = 1000)
    void aChangeKeepsAllDamageAndTheMeaningOfOtherSections(@ForAll long seed) {
        SectionFile file = SectionFormat.RULES.parse(damage(RULES, seed), _ -> {});
        Section added = Section.of("node-affinity", "new").with("nodes", "n1").with("resources", "vm:300");
        SectionFile read = SectionFormat.RULES.parse(file.with(added).text(), _ -> {});
        assertThat(read.get("new")).contains(added);
        assertThat(read.without("new").sections().stream().map(Rule::of).toList())
                .isEqualTo(file.sections().stream().map(Rule::of).toList());
        assertThat(damagedText(read)).isEqualTo(damagedText(file));
    }

    private static List<String> damagedText(SectionFile file) {
        return file.blocks().stream()
                .filter(block -> !block.isIntact())
                .map(SectionBlock::text)
                .toList();
    }

    @Test
    void aUnitNameCannotBeAnOptionOrAPath() {
        for (String name : List.of(
                "nginx", "--now.service", "../a.service", "a@.service", "a b.service", "a".repeat(250) + ".service")) {
            assertThat(SectionFormat.refuseId("systemd", name)).as(name).isPresent();
        }
        assertThat(SectionFormat.refuseId("systemd", "postgresql@15-main.service"))
                .isEmpty();
    }

    @Test
    void aCommentCannotAddASection() {
        SectionFile file = SectionFormat.RESOURCES
                .parse("", warnings::add)
                .with(Section.of("vm", "100").with("comment", "a\n\nvm: 101"));
        assertThatThrownBy(file::text).hasMessage("property 'comment' contains a line feed");
    }

    @Test
    void thresholdAndMarginAreInPercentAlsoBelowOne() {
        HaSettings settings = DatacenterConfig.parse(
                        "# text\ncrs: ha=static,ha-auto-rebalance-threshold=25,ha-auto-rebalance-margin=0.25\nha: shutdown_policy=migrate\nmax_workers: 7\n",
                        warnings::add)
                .settings();
        assertThat(settings).isEqualTo(new HaSettings("static", false, false, 0.25, false, 3, 0.0025, "migrate", 7));
    }

    @Test
    void theOtherSettingsOfProxmoxAreNoTypingErrors() {
        String keys =
                "bwlimit consent-text console description email_from fencing http_proxy keyboard language location mac_prefix"
                        + " migration migration_unsecure next-id notify registered-tags replication tag-style u2f user-tag-access webauthn";
        for (String key : PropertyValues.list(keys)) {
            assertThat(DatacenterConfig.parse(key + ": x\n", warnings::add).values())
                    .containsOnlyKeys(key);
        }
        assertThat(warnings).isEmpty();
    }

    @Test
    void aServiceIsRefusedIfItsStatusWouldNotFit() {
        SectionFile none = SectionFormat.UNITS.parse("", warnings::add);
        Function<Integer, Resources> guests = count -> Resources.of(
                SectionFormat.RESOURCES.parse(
                        IntStream.range(0, count)
                                .mapToObj(i -> "vm: " + (1000 + i) + "\n\n")
                                .collect(Collectors.joining()),
                        warnings::add),
                none,
                SectionFormat.OPTIONS.parse("", _ -> {}),
                Map.of());
        guests.apply(5000).requireRoomFor("vm:99999", List.of("a-long-node-name-01"));
        assertThatThrownBy(() -> guests.apply(9000).requireRoomFor("vm:99999", List.of("n1")))
                .hasMessageContaining("1 MiB");
    }

    @Property(tries = 300)
    void damagedSectionFilesAreReadAndThenStayAsTheyAre(@ForAll long seed) {
        SectionFile file = SectionFormat.RULES.parse(damage(RULES, seed), warnings::add);
        assertThat(Rule.enabledIn(SectionFormat.RULES.parse(file.text(), warnings::add)))
                .containsAll(Rule.enabledIn(file));
    }

    @Property(tries = 300)
    void damagedStatusFilesAreRefusedOrReadConsistently(@ForAll long seed) {
        String written;
        try {
            written = ManagerStatusJson.format(ManagerStatusJson.parse(damage(STATUS, seed)));
        } catch (HaException refused) {
            assertThat(refused).hasMessageStartingWith("manager_status ");
            return;
        }
        assertThat(ManagerStatusJson.format(ManagerStatusJson.parse(written))).isEqualTo(written);
    }

    private static String damage(String text, long seed) {
        RandomSource random = RandomSource.seeded(seed);
        String alphabet = " \t\n#:%,;0a\"{}[]";
        StringBuilder damaged = new StringBuilder(text);
        for (int i = random.nextInt(3); i >= 0; i--) {
            int at = random.nextInt(damaged.length());
            damaged.replace(
                    at, at + random.nextInt(4), String.valueOf(alphabet.charAt(random.nextInt(alphabet.length()))));
        }
        return damaged.toString();
    }
}

package org.quorate.ha.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks on randomly damaged files that a write changes only the section for which it is meant. */
class RandomEditsTest {
    private static final int FILES = 1000;
    private static final String TYPED = "\n\n\n\t\t #:x";

    private static String section(SectionFormat format, int number) {
        String text = switch (format) {
            case RESOURCES -> "vm: 10@\n\tstate stopped\n\tweight 3\n";
            case UNITS -> "ocf: db@\n\tagent a:b\n\tstate stopped\n";
            case OPTIONS -> "guest: 10@\n\ton-isolation reset\n";
            case FENCE_DEVICES -> "node: n@\n\tagent fence_apc\n\tdelay 3\n";
            case RULES -> "node-affinity: r@\n\tnodes a\n\tresources vm:100\n\taffinity negative\n";
            case GROUPS -> "group: g@\n\tnodes a\n\trestricted 1\n";
        };
        return text.replace("@", Integer.toString(number)) + "\n";
    }

    private static String damage(String good, Random random) {
        StringBuilder text = new StringBuilder(good);
        for (int edits = 1 + random.nextInt(3); edits > 0 && !text.isEmpty(); edits--) {
            int anywhere = random.nextInt(text.length());
            int at = random.nextBoolean() ? anywhere : text.lastIndexOf("\n", anywhere - 1) + 1;
            switch (random.nextInt(8)) {
                case 0 -> text.setLength(at);
                case 1, 2 -> text.deleteCharAt(at);
                default -> text.insert(at, TYPED.charAt(random.nextInt(TYPED.length())));
            }
        }
        return text.toString();
    }

    @ParameterizedTest
    @EnumSource
    void aWriteKeepsTheMeaningAndTheDamageOfOtherSections(SectionFormat format) {
        String good = section(format, 1) + section(format, 2) + section(format, 3);
        SectionFile lastGood = format.parse(good, _ -> {});
        Section added = format.parse(section(format, 4), _ -> {}).sections().getFirst();
        Random random = new Random(1);
        for (int i = 0; i < FILES; i++) {
            String text = damage(good, random);
            SectionFile file = format.parse(text, _ -> {}).withLastGood(lastGood);
            String key = format.key(lastGood.sections().get(random.nextInt(3)));
            SectionFile changed = file.isDamaged(key) || random.nextBoolean() ? file.with(added) : file.without(key);
            SectionFile copy = format.parse(changed.meaning(), _ -> {});
            SectionFile reread = format.parse(changed.text(), _ -> {}).withLastGood(copy);
            assertThat(format.parse(reread.meaning(), _ -> {}).byKey()).as(text).isEqualTo(copy.byKey());
            assertThat(reread.damage().keySet())
                    .as(text)
                    .isEqualTo(file.damage().keySet());
            assertThat(reread.wordsOfDamage()).as(text).isEqualTo(file.wordsOfDamage());
        }
    }
}

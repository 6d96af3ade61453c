package org.quorate.pmxcfs.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.pmxcfs.cluster.ConfigVerdict.Stance;

/** Tests the status key with which nodes publish their verdict on a file. */
class ConfigVerdictTest {
    private static final CorosyncConfRevision GOOD = CorosyncConfFixture.GOOD.candidate();

    @Test
    void itsTextIsReadAgain() {
        ConfigVerdict refusal = ConfigVerdict.of(GOOD, Stance.REFUSED, "no key,\nnowhere");
        assertThat(new String(refusal.encode(), UTF_8))
                .isEqualTo("1 %08x refused no key, nowhere".formatted(GOOD.checksum()));
        assertThat(ConfigVerdict.decode(refusal.encode())).contains(refusal);
        assertThat(refusal.isOf(GOOD)).isTrue();
        assertThat(refusal.isOf(CorosyncConfFixture.GOOD.withVersion(2).candidate()))
                .isFalse();
        ConfigVerdict kept = ConfigVerdict.of(GOOD, Stance.KEPT, "");
        assertThat(ConfigVerdict.decode(kept.encode())).contains(kept);
        byte[] cut = ConfigVerdict.of(GOOD, Stance.REFUSED, "x".repeat(4000)).encode();
        assertThat(cut).hasSizeBetween(500, 600);
        assertThat(ConfigVerdict.decode(cut)).isPresent();
    }

    @Test
    void anotherFormSaysNothing() {
        for (String text : new String[] {
            "",
            "1",
            "1 0000000a",
            "1 0000000a liked",
            "x 0000000a kept",
            "1 a kept",
            "99999999999999999999 0000000a kept"
        }) {
            assertThat(ConfigVerdict.decode(text.getBytes(UTF_8))).as(text).isEmpty();
        }
    }

    @Test
    void whoRunsWithItOutweighsWhoRefusesIt() {
        ConfigVerdict refused = ConfigVerdict.of(GOOD, Stance.REFUSED, "no key");
        ConfigVerdict withdrawn = ConfigVerdict.of(GOOD, Stance.WITHDRAWN, "b rejected it");
        ConfigVerdict willing = ConfigVerdict.of(GOOD, Stance.WILLING, "");
        ConfigVerdict ofAnother =
                ConfigVerdict.of(CorosyncConfFixture.GOOD.withVersion(2).candidate(), Stance.REFUSED, "other");
        Map<String, ConfigVerdict> against = Map.of("b", refused, "c", withdrawn, "d", willing, "e", ofAnother);
        assertThat(ConfigVerdict.objections(against, GOOD)).isEqualTo(Map.of("b", "rejected it: no key"));
        assertThat(ConfigVerdict.objections(Map.of("c", withdrawn, "d", willing), GOOD))
                .isEqualTo(Map.of("c", "rolled it back: b rejected it"));
        ConfigVerdict kept = ConfigVerdict.of(GOOD, Stance.KEPT, "");
        assertThat(ConfigVerdict.objections(Map.of("b", refused, "c", kept), GOOD))
                .isEmpty();
    }
}

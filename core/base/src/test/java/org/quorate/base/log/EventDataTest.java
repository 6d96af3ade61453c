package org.quorate.base.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EventDataTest {
    @Test
    void everyValueSurvivesStorage() {
        EventData data = EventData.ringFormed("1.d", new int[] {2, -1}, new int[] {3})
                .withNode(-2)
                .withLink(0)
                .withAmount(1446);
        assertThat(data.encode())
                .isEqualTo("ring-formed node=4294967294 link=0 amount=1446 subject=1.d joined=2,4294967295 left=3");
        assertThat(EventData.decode(data.encode())).contains(data);
    }

    @Test
    void aSubjectCannotForgeValuesOrLines() {
        EventData data = EventData.of(EventCode.PACKET_REJECTED).withSubject("a node=7\n1\u2028@started");
        assertThat(data.encode()).isEqualTo("packet-rejected subject=a_node=7_1_@started");
        assertThat(EventData.decode(data.encode())).contains(data);
    }

    @Test
    void aValueOfALaterReleaseIsSkipped() {
        assertThat(EventData.decode("stalled cpu=3 amount=9"))
                .contains(EventData.of(EventCode.STALLED).withAmount(9));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "to-come", "link-up node=", "link-up link=99999999999", "ring-formed left=1,"})
    void anUnknownCodeOrMalformedNumberIsRefused(String encoded) {
        assertThat(EventData.decode(encoded)).isEmpty();
    }

    /** Event logs on disk contain these ids, so the list may only grow. */
    @Test
    void storedIdsNeverChange() {
        assertThat(Stream.of(EventCode.values()).map(EventCode::id))
                .doesNotHaveDuplicates()
                .contains("""
                        message started stopped failed killed reload-requested stalled paused privilege-missing
                        watchdog-state ring-formed leave-missed token-timed-out node-crashed node-evicted token-late
                        token-times quorate not-quorate waiting-for-all link-up link-down mtu-changed mtu-unacknowledged
                        packet-undecryptable packet-rejected packets-dropped port-refused
                        """.split("\\s+", 0));
    }
}

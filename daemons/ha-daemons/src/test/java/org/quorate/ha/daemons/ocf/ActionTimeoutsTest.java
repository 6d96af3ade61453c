package org.quorate.ha.daemons.ocf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ActionTimeoutsTest {
    @Test
    void theLongestTimeoutOfEachActionCounts() throws IOException {
        assertThat(ActionTimeouts.parse("""
        <actions>
        <!-- <action name="start" timeout="1h"/> -->
        <action timeout = '30min'
                name="stop" />
        <action name="monitor" timeout="30" interval="20s"/>
        <action name="monitor" timeout="40001ms" depth="10"/>
        </actions>
        """))
                .isEqualTo(new ActionTimeouts(
                        ActionTimeouts.FALLBACK.start(), Duration.ofMinutes(30), Duration.ofSeconds(41)));
    }

    @Test
    void badMetadataIsReported() {
        assertThatIOException()
                .isThrownBy(() -> ActionTimeouts.parse("usage: agent start|stop"))
                .withMessageContaining("no actions");
        assertThatIOException()
                .isThrownBy(() -> ActionTimeouts.parse("<action name='stop' timeout='0s'/>"))
                .withMessageContaining("'0s' of stop");
    }
}

package org.quorate.ha.crm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ha.status.MoveCommand;

final class MoveCommandTest {
    /** The first two lines were queued by pve-ha-manager 5.2.8. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "migrate vm:100 n2",
                "{\"node\":\"n2\",\"options\":{\"with-conntrack-state\":\"1\"},\"sid\":\"vm:100\",\"task\":\"migrate\"}",
                "relocate ct:200 n2"
            })
    void aLineIsWrittenAsItWasRead(String line) {
        assertThat(MoveCommand.parse(line).map(MoveCommand::line)).contains(line);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "migrate vm:100",
                "{",
                "{}",
                "{\"task\":\"relocate\",\"sid\":\"vm:100\",\"node\":\"n2\"}",
                "{\"task\":\"migrate\",\"sid\":\"vm:100\"}",
                "{\"task\":\"migrate\",\"sid\":\"vm:100\",\"node\":null}",
                "{\"task\":\"migrate\",\"sid\":[\"vm:100\"],\"node\":\"n2\"}",
                "{\"task\":\"migrate\",\"sid\":\"vm:100\",\"node\":\"n2\"} {}"
            })
    void anIncompleteLineIsNoMove(String line) {
        assertThat(MoveCommand.parse(line)).isEmpty();
    }

    @Test
    void valuesOfAnyTypeAndUnknownMembersBecomeOptions() {
        assertThat(MoveCommand.parse("""
                        {"task":"migrate","sid":"vm:1","node":"b","when":5,"options":{"a":true,"b":0,"c":[1],"d":null}}"""))
                .contains(new MoveCommand(
                        "migrate", "vm:1", "b", Map.of("when", "5", "a", "1", "b", "0", "c", "[1]", "d", "null")));
        assertThat(MoveCommand.parse("""
                        {"task":"migrate","sid":"vm:1","node":"b","options":"x"}""")).contains(new MoveCommand("migrate", "vm:1", "b", Map.of("options", "x")));
    }

    @Test
    void eachTypeHasItsOwnOptions() {
        assertThat(MoveCommand.isKnownOption("vm:1", MoveCommand.CONNTRACK, "1"))
                .isTrue();
        assertThat(MoveCommand.isKnownOption("vm:1", MoveCommand.CONNTRACK, "2"))
                .isFalse();
        assertThat(MoveCommand.isKnownOption("ct:1", MoveCommand.CONNTRACK, "1"))
                .isFalse();
        assertThat(MoveCommand.isKnownOption("ct:1", MoveCommand.SKIP_CONFIG_CHECK, "0"))
                .isTrue();
        assertThat(MoveCommand.isKnownOption("systemd:a.service", MoveCommand.SKIP_CONFIG_CHECK, "1"))
                .isFalse();
    }
}

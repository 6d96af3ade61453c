package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ManageableUnitTest {
    @Test
    void servicesAndInstancesAreAccepted() {
        assertThat(List.of(
                        "nginx.service", "postgresql@15-main.service", "a\\x2db.service", "x".repeat(245) + ".service"))
                .allSatisfy(unit -> assertThat(ManageableUnit.problem(unit)).isEmpty());
    }

    @Test
    void textThatMeansSomethingToSystemctlOrInAUnitFileIsRefused() {
        for (String stem : List.of("", "-H", "../a", "a/b", "a b", "a\n", "*", "a[b]", "%n", "$a", "ä", ".a", "@a")) {
            assertThat(ManageableUnit.problem(stem + ".service").orElseThrow()).contains("is not the name of a unit");
        }
    }

    @Test
    void eachOtherRefusalHasItsReason() {
        assertThat(ManageableUnit.problem("x".repeat(246) + ".service").orElseThrow())
                .contains("at most 253");
        assertThat(ManageableUnit.problem("a.socket").orElseThrow()).contains("only services");
        assertThat(ManageableUnit.problem("getty@.service").orElseThrow()).contains("is a template");
        assertThat(ManageableUnit.problem("pve-.service").orElseThrow()).contains("stands for all units");
        assertThat(ManageableUnit.problem("pve-@main.service").orElseThrow()).contains("stands for all units");
        assertThat(ManageableUnit.problem("corosync.service").orElseThrow()).contains("needs it on every node");
        assertThat(ManageableUnit.problem("systemd-poweroff.service").orElseThrow())
                .contains("shuts down");
        assertThat(ManageableUnit.problem("quorate-power-cut@0.service").orElseThrow())
                .contains("shuts down");
        assertThat(ManageableUnit.problem("debug-shell.service").orElseThrow()).contains("root shell");
    }
}

package org.quorate.cli.firewall;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.management.firewall.FirewallAllowList;
import org.quorate.management.firewall.FirewallDialect;
import org.quorate.management.firewall.PacketFilter;
import picocli.CommandLine;

final class FirewallApplyDialogTest {
    @ParameterizedTest
    @CsvSource({
        "qnetd, corosync-qnetd",
        "'api,qnetd', corosync-qnetd",
        "ring, corosync",
        "api, corosync",
        "'ring,qnetd', corosync",
        "'ha,qnetd', corosync"
    })
    void theRulesAreLoadedByAUnitThatRunsOnTheMachine(String services, String unit) {
        FirewallScopeOptions scope = CommandLine.populateCommand(new FirewallScopeOptions(), "--guard", services);
        FirewallApplyDialog dialog =
                new FirewallApplyDialog(new PacketFilter(FirewallDialect.ALL.getFirst()), new FirewallAllowList(), 60);

        assertThat(dialog.nextSteps(scope))
                .contains("'systemctl edit " + unit + "'", "'quorate firewall --guard " + services + " | nft -f -'");
    }
}

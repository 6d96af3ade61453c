package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster with HA, of which the third node is off on purpose. */
@Tag("soak")
class OffNodeTest extends HaLeaseTestBase {
    private static final String MARK = "/etc/pve/priv/off-nodes/pvhp3";
    private static final List<String> SERVICES = List.of("systemd:app1.service", "ip:10.77.0.100");

    /** A container has warnings of its own, such as about its scheduling. */
    private static final String NOISE = "^(FAILURE|UNKNOWN)|^WARNING.*(pvhp3|QR-(QUORUM|LINK|HEALTH))";

    @Test
    @MachineTestStep(from = "fiveUnits")
    void theClusterGoesOnQuietlyAndTheMarkEndsWithTheReturn() throws IOException {
        room.all()
                .forEach(node -> node.output(
                        "printf '#!/bin/sh\\necho \"$QUORATE_ALERT_SEVERITY $QUORATE_ALERT_SUBJECT\" >>/srv/shared/alerts' >/usr/local/bin/page"
                                + " && chmod +x /usr/local/bin/page"));
        one.output("quorate alerts add page --command /usr/local/bin/page");
        three.output("systemctl enable app2.service");
        one.await("grep -x app2.service /etc/pve/priv/boot-units/pvhp3");

        assertThat(three.output("pvecm mark-off pvhp3")).contains("has 2 of 3 votes, and needs 2");
        three.output("systemd-run --on-active=1 --timer-property=AccuracySec=1 systemctl poweroff");
        Deadline.seconds(60).await(three + " to power off", () -> !three.isOn());
        three.pullThePlug();

        SERVICES.forEach(sid -> one.output("ha-manager add " + sid));
        assertThat(one.output("ha-manager add systemd:app2.service 2>&1"))
                .contains("It is not started while pvhp3 is absent");
        // HA starts for the first time, and so may wait 100 s for the missing guard.
        Deadline.seconds(30).elapse();
        awaitStarted(SERVICES, running());
        assertThat(log.latest("app2.service")).isEmpty();
        one.output("ha-manager remove systemd:app2.service && ! test -s /etc/pve/ha/confirmed_off");

        one.await("{ quorate doctor --cluster >/tmp/doctor; ! grep -E '" + NOISE + "' /tmp/doctor; }");
        String report = one.output("cat /tmp/doctor");
        note(report);
        assertThat(report).contains("pvhp3 (node 3) is off on purpose", "has 2 of 3 votes, and can lose no more");
        one.await("grep '^note .*loses quorum if one more node fails' /srv/shared/alerts");
        note(one.output("cat /srv/shared/alerts"));
        one.output("! grep -E '^(failure|warning) .*(pvhp3|quorum|link)' /srv/shared/alerts");
        assertThat(refused(one, "quorate rolling restart --yes")).contains("start pvhp3 first");

        three.bootAgain();
        one.await("! test -e " + MARK);
        assertOneCluster(one, two, three);

        // With three votes, the first node has quorum without the second.
        for (int votes = 2; votes <= 3; votes++) {
            editCorosyncConf("$done ||= s/quorum_votes: \\d/quorum_votes: " + votes + '/');
            three.await("pvecm status | grep -E '^Total votes: +" + (votes + 2) + "'");
        }
        three.pullThePlug();
        one.await("quorate doctor | grep -E '^FAILURE +pvhp3'");
        one.output("pvecm mark-off pvhp3");
        awaitStarted(SERVICES, running());
        one.await("quorate rolling restart --dry-run --nodes pvhp2");
        assertThat(one.output("quorate rolling restart --yes --nodes pvhp2 2>&1"))
                .contains("pvhp3 is off on purpose, and is skipped");
        awaitStarted(SERVICES, running());
        assertThat(log.runs())
                .filteredOn(run -> run.service().equals("app1.service"))
                .hasSize(1);
        one.output("pvecm mark-off pvhp3 --undo");
        one.await("quorate doctor | grep -E '^FAILURE +pvhp3'");
    }
}

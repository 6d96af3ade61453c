package org.quorate.diagnosis.finding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.check.FakeMounts;
import org.quorate.diagnosis.fact.ClusterFacts;

class FixCommandBuilderTest {
    private final FakeClusterFacts cluster = FakeMounts.cluster();

    private FixCommandBuilder commands() {
        return new FixCommandBuilder(cluster.facts());
    }

    private Optional<String> removal(String name) {
        return commands().removeNode(name).map(this::rendered);
    }

    private String rendered(FixStep step) {
        return FixRenderer.forQuorate(cluster.facts()).render(step).orElseThrow();
    }

    @Test
    void theQdeviceIsRemovedBeforeANode() {
        cluster.out(3);
        assertThat(removal("pvhp3")).contains("pvecm delnode pvhp3");
        cluster.all("/tree/settings/values/quorum.device.model", "net");
        assertThat(removal("pvhp3")).contains("pvecm qdevice remove --others-are-off && pvecm delnode pvhp3");
        assertThat(removal("pvhp2")).isEmpty();
        assertThat(removal("pvhp1")).isEmpty();
    }

    @Test
    void withoutTheSharedListTheHostKeyComesFromTheAnswer() {
        cluster.set(1, "/tree/state", "NOT_MOUNTED").set(3, "/identity/ssh_host_key", "ssh-rsa x'; reboot");
        assertThat(rendered(read("true").on(2))).contains("'KnownHostsCommand=/bin/echo %H ssh-ed25519 AAAA2'");
        assertThat(rendered(read("true").on(3))).isEqualTo("ssh root@10.77.0.3 true");
    }

    @Test
    void aLocalClusterNeverTouchesTheUnitsOfItsHost() {
        ClusterFacts real = cluster.facts();
        FixRenderer local = FixRenderer.forQuorate(new ClusterFacts(real.own(), real.answers(), " --dir /d"));
        assertThat(local.render(FixSteps.RESTART_PMXCFS.on(2)))
                .contains("quorate stop 2 --dir /d; quorate start 2 --dir /d");
        assertThat(local.render(Systemctl.DISABLE_NOW.of("corosync").on(3))).contains("quorate stop 3 --dir /d");
        assertThat(local.render(FixSteps.RELOAD.on(3))).contains("quorate cfgtool -R --dir /d");
    }
}

package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.PVHP3;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.STATE;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.healthy;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.finding.Severity;

class MixedHaManagersCheckTest {
    @Test
    void aForeignMasterIsWorseThanAForeignLrm() {
        assertThat(healthy()
                        .all(PVHP3 + "lrm_is_quorate", false)
                        .first(new MixedHaManagersCheck(), Severity.WARNING)
                        .evidence())
                .containsExactly("pvhp3 (node 3) runs Proxmox's LRM");
        assertThat(healthy()
                        .all(STATE + "master_is_quorate", false)
                        .first(new MixedHaManagersCheck(), Severity.FAILURE)
                        .evidence())
                .containsExactly("the master, pvhp1 (node 1), is Proxmox's CRM");
    }

    @Test
    void guestsAloneMayHaveMixedManagers() {
        assertThat(healthy()
                        .all(STATE + "master_is_quorate", false)
                        .all(STATE + "systemd_services", 0)
                        .report()
                        .findings())
                .isEmpty();
    }
}

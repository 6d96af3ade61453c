package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.PVHP3;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.leased;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.finding.Severity;

class PauseOnSharedStorageCheckTest {
    @Test
    void theCommandChangesTheService() {
        assertThat(leased().all(PVHP3 + "guard/frozen_on_shared_storage", Map.of("vm:100", "ceph"))
                        .first(new PauseOnSharedStorageCheck(), Severity.WARNING)
                        .command())
                .contains("set vm:100 --on-isolation reset");
    }
}

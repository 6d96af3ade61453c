package org.quorate.diagnosis.check.fs;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class SilentFileSystemTest {
    private final Ward ward = new Ward(3);

    @Test
    void sshIsNotToWaitForRootsKeysThere() {
        assertThat(ward.set(2, "/tree/state", "SILENT")
                        .first(new SilentFileSystem(), Severity.FAILURE)
                        .command())
                .isEqualTo("ssh -o PubkeyAuthentication=no root@10.77.0.2 'systemctl restart pve-cluster'");
    }

    @Test
    void aMountThatDoesNotAnswer() {
        Finding finding = ward.set(1, "/tree/state", "SILENT").first(new SilentFileSystem(), Severity.FAILURE);
        assertThat(finding.headline()).contains("is unresponsive");
        assertThat(finding.command()).isEqualTo("systemctl restart pve-cluster");
    }
}

package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.RequiredPrograms.requireProgram;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Changes packages with the real apt, dpkg and systemd. A directory stands in for the kernel's lockspace. */
@Tag("soak")
class DlmPackageTest extends BootedMachinesTestBase {
    private static final String APT = "apt-get -y ";
    private static final String JOIN_LOCKSPACE = "mkdir -p /sys/kernel/dlm/shared";

    @Test
    @MachineTestStep(from = "bare")
    void corosyncOutlastsAReplacementAndARemoval() throws IOException {
        // The image is minimal, and lacks this program of apt-utils.
        requireProgram("apt-extracttemplates");
        Files.copy(Path.of("/usr/bin/apt-extracttemplates"), room.media().resolve("apt-extracttemplates"));
        one.output("install /media/apt-extracttemplates /usr/bin && mount -t tmpfs none /sys/kernel");
        one.output(APT + "install corosync && " + JOIN_LOCKSPACE);

        String debians = runningCorosync();
        assertThat(refused(one, APT + "install /media/quorate.deb")).contains("not replaced", "lockspaces (shared)");
        assertThat(runningCorosync()).isEqualTo(debians);
        assertThat(one.output("dpkg --audit; dpkg-query -W -f '${Status}' corosync"))
                .isEqualTo("install ok installed");
        leaveLockspace();
        one.output(APT + "install /media/quorate.deb && " + JOIN_LOCKSPACE);

        String ours = runningCorosync();
        assertThat(ours).isNotEqualTo(debians);
        assertThat(refused(one, APT + "purge quorate")).contains("not removed", "lockspaces (shared)");
        assertThat(runningCorosync()).isEqualTo(ours);
    }

    private void leaveLockspace() {
        one.output("rmdir /sys/kernel/dlm/shared");
        one.await("systemctl show -p RefuseManualStop corosync | grep -q =no");
    }

    /** Returns an id that changes with each restart. */
    private String runningCorosync() {
        return one.output("systemctl is-active corosync && systemctl show -p InvocationID corosync");
    }
}

package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the installer of {@code ./check} with real packages, under a real systemd. */
@Tag("soak")
class AptInstallTest extends BootedMachinesTestBase {
    private static final String PACKAGES = " corosync corosync-qnetd";
    private static final String STATES = "systemctl is-enabled" + PACKAGES + "; systemctl is-active" + PACKAGES;
    private static final String OFF = "disabled\ndisabled\ninactive\ninactive\n";

    @Test
    @MachineTestStep(from = "bare")
    void noServiceIsStartedOrEnabledEvenByALaterUpgrade() throws IOException {
        Files.copy(
                Path.of("../../packaging/apt-install"),
                room.media().resolve("apt-install"),
                StandardCopyOption.COPY_ATTRIBUTES);
        two.output("apt-get install -y" + PACKAGES);
        assertThat(two.run(STATES).stdout()).as("after plain apt").startsWith("enabled\nenabled\nactive\n");

        one.output("/media/apt-install" + PACKAGES);
        assertThat(one.run(STATES).stdout()).isEqualTo(OFF);
        one.output("! ls /etc/rc?.d/S*corosync*");

        one.output("apt-get install -y --reinstall" + PACKAGES);
        assertThat(one.run(STATES).stdout()).isEqualTo(OFF);

        refused(three, interruptedWhileUnpacking("/media/apt-install" + PACKAGES));
        three.output("dpkg --configure -a");
        assertThat(three.run(STATES).stdout()).as("after Ctrl-C").isEqualTo(OFF);
    }

    /** Wraps a command line so that all its processes get SIGINT, as from a terminal, while dpkg unpacks. */
    private static String interruptedWhileUnpacking(String line) {
        return "set -m; " + line + " >/tmp/apt 2>&1 & until grep -q 'Unpacking corosync ' /tmp/apt || ! kill -0 $!;"
                + " do sleep 0.02; done; kill -INT -- -$!; wait $!";
    }
}

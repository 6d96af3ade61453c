package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.RequiredPrograms.requireProgram;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs lintian on the Debian package. What is by design has an override, with its reason, in the package. */
@Tag("soak")
class LintianTest {
    private static final int LIMIT_SECONDS = 900;

    @Test
    void lintianFindsNoErrorAndNoWarning() {
        assertClean(MachinePool.debianPackage());
    }

    @Test
    void norInThePackageForProxmox() {
        assertClean(MachinePool.proxmoxPackage());
    }

    @Test
    void norInThePackageOfTheDoctor() {
        assertClean(MachinePool.doctorPackage());
    }

    private static void assertClean(Path debianPackage) {
        requireProgram("lintian");
        ExternalCommand.Outcome outcome = ExternalCommand.of(
                        "lintian",
                        "--no-cfg",
                        "--no-user-dirs",
                        "--allow-root",
                        "--fail-on=error,warning",
                        "--tag-display-limit=0",
                        debianPackage.toString())
                .run(LIMIT_SECONDS);
        assertThat(outcome.stdout()).isEmpty();
        assertThat(outcome.exit()).as(outcome.stderr()).isZero();
    }
}

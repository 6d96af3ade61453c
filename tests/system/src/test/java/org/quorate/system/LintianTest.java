package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Runs lintian on the Debian package. What is by design has an override, with its reason, in the package. */
class LintianTest extends InteropTest {
    private static final int LIMIT_SECONDS = 900;

    @Test
    void lintianFindsNoErrorAndNoWarning() {
        requireProgram("lintian");
        ExternalCommand.Outcome outcome = ExternalCommand.of(
                        "lintian",
                        "--no-cfg",
                        "--no-user-dirs",
                        "--allow-root",
                        "--fail-on=error,warning",
                        "--tag-display-limit=0",
                        MachinePool.debianPackage().toString())
                .run(LIMIT_SECONDS);
        assertThat(outcome.stdout()).isEmpty();
        assertThat(outcome.exit()).as(outcome.stderr()).isZero();
    }
}

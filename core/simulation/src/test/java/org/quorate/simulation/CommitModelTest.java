package org.quorate.simulation;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Has Spin search all states of the Promela model of pmxcfs's commit protocol. */
class CommitModelTest {
    private static final String MODEL = "commit.pml";

    @BeforeAll
    static void needsSpin() {
        Spin.assumeInstalled();
    }

    @Test
    void noStateViolatesTheModel(@TempDir Path work) throws Exception {
        Spin.assertHolds(work, MODEL);
    }

    @Tag("soak")
    @Test
    void noStateOfThreeTermsViolatesTheModel(@TempDir Path work) throws Exception {
        Spin.assertHolds(work, MODEL, "TERMS=3");
    }

    @Test
    void noStateOfThreeChangesViolatesTheModel(@TempDir Path work) throws Exception {
        Spin.assertHolds(work, MODEL, "TERMS=1", "CHANGES=3");
    }

    @Tag("soak")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "BREAK_BUNDLE_HASH",
                "BREAK_PREVIEW_HASH",
                "BREAK_EPOCH",
                "BREAK_CONFIRM_ROUND",
                "BREAK_STORE_FIRST",
                "BREAK_HIGHEST_TERM",
                "BREAK_FURTHEST_CONFIRMED",
                "SHOW_PREVIEW",
                "SHOW_CONFIRMATION",
                "SHOW_CARRIED"
            })
    void aSwitchGivesACounterexample(String name, @TempDir Path work) throws Exception {
        Spin.assertViolated(work, MODEL, name);
    }
}

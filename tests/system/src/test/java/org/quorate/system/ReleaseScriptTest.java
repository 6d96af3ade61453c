package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.RequiredPrograms.requireProgram;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code ./release} in a project whose shards a, b and c have passed. The module of b depends on that of a. */
@Tag("scripts")
class ReleaseScriptTest {
    private final ScriptedProject project;

    ReleaseScriptTest(@TempDir Path directory) throws IOException {
        requireProgram("jq");
        project = new ScriptedProject(directory);
        project.output("\"$SOURCES/tests/system/src/test/resources/runner/make-releasable.sh\" \"$SOURCES\"");
    }

    /** Commits a change, asserts that no release is made of it, and takes it back. */
    private String refusalAfter(String change) {
        String output = project.output(change + " && git add . && git commit -qm change && ./release", 1);
        assertThat(project.output("test ! -e dist && git tag && git reset -q --hard HEAD^"))
                .isEmpty();
        return output;
    }

    @Test
    void theTestedPackageIsReleasedOnceWithItsChecksumsInTheTag() {
        String deb = "quorate_1.2.3+g" + project.output("git rev-parse HEAD").substring(0, 10) + "_amd64.deb";

        assertThat(project.output("./release")).containsSubsequence("all 3 shards", "check --test", deb, "v1.2.3");

        assertThat(project.output("cd dist/quorate-1.2.3; sha256sum --check SHA256SUMS"))
                .contains(
                        deb + ": OK", "quorate-1.2.3.cdx.json: OK", "quorate-1.2.3-source.tar.gz: OK", "Packages: OK");
        assertThat(project.output("git cat-file tag $(git describe --exact-match)"))
                .contains(project.output("cat dist/*/SHA256SUMS"));
        assertThat(project.output("jq -r '.components[] | .name + \" \" + .version' dist/*/*.cdx.json"))
                .contains("quorate-cli 1.2.3\n", "sqlite 3.4.5\n", "openjdk " + System.getProperty("java.version"));
        assertThat(project.output("./release", 1)).contains("1.2.3 has been released");
    }

    @Test
    void everyShardMustHavePassedOnTheCommittedCode() {
        assertThat(refusalAfter("touch core/a/src/main/java/New.java"))
                .containsPattern("\na .* stale: core/a.*\nb .* stale: core/a.*\n$");
        assertThat(refusalAfter("sed -i '/^c /d' tests/soak/ledger")).containsPattern("c +never run");
        assertThat(refusalAfter("sed -i '/^c /s/passed/skipped/' tests/soak/ledger"))
                .containsPattern("c +skipped");
        for (String shard : new String[] {"b", "removed"}) {
            assertThat(refusalAfter("echo '" + shard
                            + " failed 1a2b3c4d  seed 7 5 s  2026-01-01T00:00:00Z  0' >>tests/soak/ledger"))
                    .containsPattern(shard + " +failed");
        }
        assertThat(project.output("touch forgotten; ./release", 1)).contains("commit or remove", "forgotten");
    }

    @Test
    void aFailedStepLeavesNeitherFilesNorATag() {
        assertThat(refusalAfter("echo '## 1.2.3 (unreleased)' >CHANGELOG.md")).contains("is no release");
        assertThat(refusalAfter("echo false >>quorate")).contains("the packages were not built");
        assertThat(refusalAfter("echo 'touch dist/lib/other-1.jar' >>quorate")).contains("differ in other-1.jar");
        assertThat(refusalAfter("echo false >>check")).contains("nothing is released");
    }
}

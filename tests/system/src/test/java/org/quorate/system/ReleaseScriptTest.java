package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.RequiredPrograms.requireProgram;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code ./release} in a project whose shards a, b and c have passed. The module of b depends on that of a, and both are in the gate. */
@Tag("scripts")
class ReleaseScriptTest {
    private static final String RELEASE = "./release --key test@example.org";

    private final ScriptedProject project;

    ReleaseScriptTest(@TempDir Path directory) throws IOException {
        requireProgram("jq");
        requireProgram("gpg");
        project = new ScriptedProject(directory);
        project.output("\"$SOURCES/tests/system/src/test/resources/runner/make-releasable.sh\" \"$SOURCES\"");
    }

    @AfterEach
    void stopAgent() {
        project.output("gpgconf --kill gpg-agent");
    }

    /** Commits a change, asserts that no release is made of it, and takes it back. */
    private String refusalAfter(String change) {
        String output = project.output(change + " && git add . && git commit -qm change && " + RELEASE, 1);
        assertThat(project.output("test ! -e dist && git tag && git status --short && git reset -q --hard HEAD^"))
                .isEmpty();
        return output;
    }

    @Test
    void theTestedPackagesAreSignedAndReleasedOnce() {
        String commit = project.output("git rev-parse HEAD").strip();
        String name = "quorate_1.2.3+g" + commit.substring(0, 10);

        assertThat(project.output(RELEASE))
                .containsSubsequence(
                        "all others since 1.2.2",
                        "1/6",
                        "check \n",
                        "--test LatestRelease",
                        name,
                        "--test Arm64",
                        "v1.2.3");

        // A user has only the published key, and the manual's command.
        String verify = "cd dist/quorate-1.2.3 && eval \"$(grep -A 1 '^    key=' \"$SOURCES/docs/reference/package.md\""
                + " | sed 's|/etc/apt/keyrings/||; s|mktemp|& -p ..|')\"";
        assertThat(project.output(
                        verify + " && gpgv --keyring $key --output - InRelease | cmp - Release && cat Packages"))
                .contains(name + "_amd64.deb: OK", name + "_arm64.deb: OK", name + "_arm64.cdx.json: OK")
                .contains("quorate-1.2.3-source.tar.gz: OK", "Filename: ./" + name + "_amd64.deb")
                .contains("Filename: ./" + name + "_arm64.deb");
        assertThat(project.output(
                        "mkdir ../copy && cp -r dist ../copy && cd ../copy && sed -i 1d dist/*/SHA256SUMS && " + verify,
                        1))
                .contains("BAD signature")
                .doesNotContain(": OK");
        assertThat(project.output("git verify-tag --verbose $(git describe --exact-match)"))
                .contains(project.output("cat dist/*/SHA256SUMS"));
        assertEveryComponentHasTheHashOfItsFile();

        assertThat(project.output("cat CHANGELOG.md"))
                .startsWith("## 1.2.3 (2027-01-31)\n\nThis release is the commit `" + commit + "`.\n\nThe notes.\n");
        assertThat(project.output("git commit -qam named && " + RELEASE, 1)).contains("released as the tag");
        assertThat(project.output("git tag -d v1.2.3 && rm -r dist && " + RELEASE, 1))
                .contains("released, because CHANGELOG.md names its commit");
    }

    private void assertEveryComponentHasTheHashOfItsFile() {
        String listing =
                "jq -r '.metadata.component, .components[] | [.name, .version, .hashes[0].content] | join(\" \")' ";
        assertThat(project.output(listing + "dist/*/*_arm64.cdx.json").lines())
                .allMatch(line -> line.matches(".* [0-9a-f]{64}"))
                .contains(
                        "quorate-cli 1.2.3 " + sha256("echo quorate-cli-1.2.3"),
                        "openjdk 25.9 " + sha256("echo jvm arm64"),
                        "sqlite 3.4.5 " + sha256("echo sqlite arm64"))
                .anyMatch(line -> line.endsWith(sha256("cat dist/*/*_arm64.deb")));
        assertThat(project.output(listing + "dist/*/*_amd64.cdx.json"))
                .contains("openjdk " + System.getProperty("java.version") + ' ' + sha256("echo jvm amd64"));
        assertThat(project.output(
                        "jq -r '.components[].pedigree.ancestors[]?.hashes[].content' dist/*/*_amd64.cdx.json"))
                .isEqualTo("published\n");
    }

    private String sha256(String command) {
        return project.output(command + " | sha256sum").substring(0, 64);
    }

    @Test
    void aReleaseNeedsAKeyThatSigns() {
        assertThat(project.output("./release", 64)).contains("must be signed");
        assertThat(project.output("./release --key nobody@example.org", 1))
                .contains("cannot sign with the key 'nobody@example.org'")
                .doesNotContain("1/6");

        project.output("gpg --batch --passphrase '' --quick-generate-key other@example.org ed25519 sign"
                + " && echo 'local-user other@example.org' >\"$GNUPGHOME/gpg.conf\"");
        assertThat(project.output(RELEASE, 1)).contains("another key").doesNotContain("1/6");
        assertThat(project.output(
                        "mkdir ../files && echo >../files/Release && packaging/sign test@example.org ../files", 1))
                .contains("exported no key");
    }

    @Test
    void anIndexNeedsItsDate() {
        ExternalCommand.Outcome outcome =
                project.run("./quorate package --jdk amd64 && env -u SOURCE_DATE_EPOCH packaging/index dist");
        assertThat(outcome.stdout()).contains("SOURCE_DATE_EPOCH");
        assertThat(outcome.exit()).isNotZero();
    }

    @Test
    void aRelativeKeyringAndAPassphraseOnTheTerminalWork() {
        project.output("""
                cat >../pinentry <<'END' && chmod +x ../pinentry
                #!/bin/sh
                echo OK
                while read -r request; do
                    case $request in
                    'OPTION ttyname='*) terminal=yes ;;
                    GETPIN) [ -z "$terminal" ] || echo 'D secret' ;;
                    esac
                    echo OK
                done
                END
                echo "pinentry-program $(realpath ../pinentry)" >"$GNUPGHOME/gpg-agent.conf"
                gpg --batch --passphrase secret --quick-generate-key locked@example.org ed25519 sign
                gpgconf --kill gpg-agent""");

        assertThat(project.output("env -u GPG_TTY GNUPGHOME=$(realpath --relative-to . \"$GNUPGHOME\")"
                        + " script -qec './release --key locked@example.org' /dev/null"))
                .contains("has the tag v1.2.3");
    }

    @Test
    void aShardOutsideTheGateMayBeStaleButNotOlderThanThePreviousRelease() {
        assertThat(refusalAfter("sed -i '/^c /s/ 20..-/ 2019-/' tests/soak/ledger"))
                .containsPattern("\nc .* before the previous release\n$");
        assertThat(project.output(
                        "touch core/c/src/main/java/New.java && git add . && git commit -qm new && " + RELEASE))
                .contains("has the tag v1.2.3");
    }

    @Test
    void theGateMustHavePassedOnTheCommittedCodeAndNoShardMayHaveFailed() {
        assertThat(refusalAfter("touch core/a/src/main/java/New.java"))
                .containsPattern("\na .* stale: core/a.*\nb .* stale: core/a.*\n$");
        assertThat(refusalAfter("sed -i '/^c /d' tests/soak/ledger")).containsPattern("c +never run");
        assertThat(refusalAfter("sed -i '/^c /s/passed/skipped/' tests/soak/ledger"))
                .containsPattern("c +skipped");
        for (String shard : new String[] {"b", "c", "removed"}) {
            assertThat(refusalAfter("echo '" + shard
                            + " failed 1a2b3c4d  seed 7 5 s  2026-01-01T00:00:00Z  0' >>tests/soak/ledger"))
                    .containsPattern(shard + " +failed");
        }
        assertThat(project.output("touch forgotten; " + RELEASE, 1)).contains("commit or remove", "forgotten");
    }

    @Test
    void aFailedStepLeavesNeitherFilesNorATag() {
        assertThat(refusalAfter("echo '## 1.2.3 (unreleased)' >CHANGELOG.md")).contains("is no release");
        assertThat(refusalAfter("echo '## 1.2.3 (2027-13-45)' >CHANGELOG.md")).contains("is no release");
        assertThat(refusalAfter("echo false >>quorate")).contains("the packages for amd64 were not built");
        assertThat(refusalAfter("sed -i 's/for jar in/& other-1/' quorate")).contains("differ in other-1.jar");
        assertThat(refusalAfter("echo '[ $arch = amd64 ]' >>quorate")).contains("for arm64 were not built");
        assertThat(refusalAfter("echo false >>check")).contains("./check has not passed");
        assertThat(refusalAfter("echo '[ $# = 0 ]' >>check")).contains("LatestReleaseUpgradeTest has not passed");
    }
}

package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.RequiredPrograms.requireProgram;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code packaging/version} in each kind of source tree. */
@Tag("scripts")
class VersionScriptTest {
    @TempDir
    Path directory;

    @BeforeEach
    void makeRepository() throws IOException {
        requireProgram("git");
        Path tree = directory.resolve("tree");
        Files.createDirectories(tree.resolve("packaging"));
        for (String file : List.of(".gitattributes", "packaging/version")) {
            Files.copy(Path.of("../..", file), tree.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
        // This file is not copied, because it has been filled in if these sources are an archive.
        Files.writeString(tree.resolve("packaging/archived-commit"), "$Format:%ct %H$\n");
        shell("git init -q tree");
    }

    /** Runs the script without the user's git configuration, and without the variables that a git hook would pass on. */
    private String shell(String script) {
        return ExternalCommand.of(
                        "env",
                        "-i",
                        "-C",
                        directory.toString(),
                        "PATH=" + System.getenv("PATH"),
                        "TZ=JST-9",
                        "sh",
                        "-ec",
                        script)
                .output()
                .strip();
    }

    /** Commits a POM with this version, and returns the commit as the version string names it. */
    private String commit(String mavenVersion, String time) throws IOException {
        Files.writeString(
                directory.resolve("tree/pom.xml"),
                "<project>\n  <version>" + mavenVersion + "</version>\n</project>\n");
        return shell(
                        "cd tree; git add .; GIT_COMMITTER_DATE=" + time
                                + " git -c user.name=A -c user.email=a@example.org commit -q --allow-empty -m x; git rev-parse HEAD")
                .substring(0, 10);
    }

    private String versionOf(String tree) {
        return shell(tree + "/packaging/version");
    }

    @Test
    void aCloneNamesItsCommitAndSaysWhenItDiffersFromIt() throws IOException {
        String commit = commit("0.1.0-SNAPSHOT", "2027-01-31T12:00:00Z");
        assertThat(versionOf("tree")).isEqualTo("0.1.0~20270131120000+g" + commit);
        Files.writeString(directory.resolve("tree/New.java"), "");
        assertThat(versionOf("tree")).isEqualTo("0.1.0~20270131120000+g" + commit + ".dirty");
    }

    @Test
    void anArchiveHasTheVersionOfItsCommitEvenInsideAnotherRepository() throws IOException {
        commit("0.1.0-SNAPSHOT", "2027-01-31T12:00:00Z");
        String archived = versionOf("tree");
        shell("git -C tree archive --prefix=nested/ HEAD >archive.tar");
        commit("0.1.0-SNAPSHOT", "2027-02-01T12:00:00Z");
        shell("tar -xf archive.tar; tar -C tree -xf archive.tar");
        assertThat(versionOf("nested")).isEqualTo(archived);
        assertThat(versionOf("tree/nested")).isEqualTo(archived);
    }

    @Test
    void aPlainCopySaysThatItsCommitIsUnknown() throws IOException {
        commit("0.1.0-SNAPSHOT", "2027-01-31T12:00:00Z");
        shell("rm -rf tree/.git");
        assertThat(versionOf("tree")).matches("0\\.1\\.0~[0-9]{14}\\+unknown");
    }

    @Test
    void dpkgSortsEachCommitAboveTheOneBefore() throws IOException {
        requireProgram("dpkg");
        // This is how packages were numbered before the version had a commit.
        String before = "0.1.0~20270131120000";
        int second = 0;
        for (String heading : List.of(
                "0.1.0-SNAPSHOT", "0.1.0 (unreleased)", "0.1.0 (unreleased)", "0.1.0 (2027-01-31)", "0.1.1-SNAPSHOT")) {
            shell("echo '## " + heading + "' >>tree/CHANGELOG.md");
            commit(heading.replaceFirst(" .*", ""), "2027-01-31T12:00:0" + second++ + "Z");
            String version = versionOf("tree");
            ExternalCommand.Outcome compared = ExternalCommand.of("dpkg", "--compare-versions", before, "lt", version)
                    .run();
            assertThat(compared).as("%s < %s", before, version).isEqualTo(new ExternalCommand.Outcome(0, "", ""));
            assertThat(version.contains("~")).as(heading).isEqualTo(!heading.contains("2027"));
            before = version;
        }
    }
}

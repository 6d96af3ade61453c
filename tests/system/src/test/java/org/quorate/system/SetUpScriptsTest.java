package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which packages {@code ./quorate up} and {@code ./check} install, and when. */
@Tag("scripts")
class SetUpScriptsTest {
    private final ScriptedProject project;

    SetUpScriptsTest(@TempDir Path directory) throws IOException {
        project = new ScriptedProject(directory);
    }

    private void requireAFutureJdk() {
        project.output("sed -i 's/^jdk_required=.*/jdk_required=99/' packaging/jdk.sh");
    }

    @Test
    void withoutATerminalUpOnlyPrintsTheCommand() {
        requireAFutureJdk();

        assertThat(project.output("./quorate up", 1))
                .contains("apt-install' openjdk-99-jdk-headless")
                .doesNotContain("apt-get");
    }

    @Test
    void upAsksOnATerminal() {
        requireAFutureJdk();

        assertThat(project.output("echo n | script -qec './quorate up' /dev/null", 1))
                .contains("[y/N]")
                .doesNotContain("apt-get");
        assertThat(project.output("echo y | script -qec './quorate up' /dev/null", 1))
                .containsSubsequence("openjdk-99", "[y/N]", "--no-remove openjdk-99");
    }

    @Test
    void upDoesNotAskWithYes() {
        requireAFutureJdk();

        assertThat(project.output("./quorate up --yes", 1))
                .contains("--no-remove openjdk-99")
                .doesNotContain("[y/N]");
    }

    @Test
    void checkNamesAndInstallsOnlyWhatTheSelectedTestUses() {
        project.output(
                "cd core/a/src/test/java; echo lacksPromtool >PlainTest.java; echo Promtool >MetricsTest.java; printf 'class %s' Promtool >Promtool.java");

        assertThat(project.run("./check --test PlainTest").stdout())
                .contains("building")
                .doesNotContain("apt-get");
        assertThat(project.run("./check --test MetricsTest").stdout())
                .containsSubsequence("not installed: prometheus\n", "--no-remove prometheus\n", "building");
    }
}

package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds two external applications, a modular one and one on the class path ({@code src/test/applications}). They are
 * built together with a clone of this repository, where {@code .mvn} is not read, and also against what the documented
 * command installs. Nothing is written to the user's local Maven repository.
 */
class ApplicationBuildTest {
    private static final Path SOURCES = Path.of("../..").toAbsolutePath().normalize();
    private static final int LIMIT_SECONDS = 1800;

    @TempDir
    Path directory;

    /**
     * Writes Maven settings that take artifacts from the user's repository if they are there, and download the rest as
     * usual.
     */
    private Path settings() throws IOException {
        Path downloaded = Path.of(System.getProperty(
                "localRepository",
                Path.of(System.getProperty("user.home"), ".m2/repository").toString()));
        String repository = "<id>downloaded</id><url>%s</url>".formatted(downloaded.toUri());
        return Files.writeString(directory.resolve("settings.xml"), """
                <settings>
                  <profiles><profile>
                    <id>downloaded</id>
                    <repositories><repository>%s</repository></repositories>
                    <pluginRepositories><pluginRepository>%s</pluginRepository></pluginRepositories>
                  </profile></profiles>
                  <activeProfiles><activeProfile>downloaded</activeProfile></activeProfiles>
                </settings>
                """.formatted(repository, repository));
    }

    private void maven(Path where, String... arguments) throws IOException {
        List<String> words = new ArrayList<>(List.of(
                "env",
                // The Maven that runs this test passes on its .mvn/jvm.config, which would turn Quorate's own tests on.
                "--unset=MAVEN_OPTS",
                "-C",
                where.toString(),
                "JAVA_HOME=" + System.getProperty("java.home"),
                // SIGQUIT makes a Maven that hangs print its threads.
                "timeout",
                "--signal=QUIT",
                "--kill-after=5",
                Integer.toString(LIMIT_SECONDS - 30),
                "mvn",
                "-B",
                // Parallel downloads into an empty repository can deadlock on each other's lock files (MNG-6418).
                "-Daether.connector.basic.threads=1",
                "-Daether.connector.resumeDownloads=false",
                "-s",
                settings().toString(),
                "-Dmaven.repo.local=" + directory.resolve("repository")));
        words.addAll(List.of(arguments));
        ExternalCommand.Outcome outcome = new ExternalCommand(words).run(LIMIT_SECONDS);
        String errors = String.join(
                "\n",
                outcome.stdout()
                        .lines()
                        .filter(line -> line.startsWith("[ERROR]"))
                        .toList());
        assumeTrue(
                !errors.contains("Could not transfer artifact"),
                () -> "Maven lacks something and cannot download it: " + errors);
        assertThat(outcome.exit())
                .as("%s%n%s", String.join(" ", words), errors.isEmpty() ? outcome.stdout() : errors)
                .isZero();
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path each : all.toList()) {
                Path copy = to.resolve(from.relativize(each).toString());
                if (!Files.isDirectory(copy)) {
                    Path _ = Files.copy(each, copy);
                }
            }
        }
    }

    @Test
    @Tag("soak")
    void applicationsBuildWithACloneAndFromWhatIsInstalled() throws Exception {
        assumeTrue(Files.exists(SOURCES.resolve(".git")), "these sources are no clone");
        for (String program : List.of("mvn", "git")) {
            assumeTrue(
                    ExternalCommand.of("sh", "-c", "command -v " + program)
                                    .run()
                                    .exit()
                            == 0,
                    program + " is not installed");
        }
        Path applications = directory.resolve("applications");
        copy(Path.of("src/test/applications"), Files.createDirectory(applications));
        Path clone = Files.createDirectory(applications.resolve("quorate"));
        // Unlike a real clone, this copy has the changes that are not committed yet.
        String copy =
                "git -c 'safe.directory=*' ls-files -zco --exclude-standard | tar -c --ignore-failed-read --null -T - | tar -xC \"$0\"";
        ExternalCommand.of("env", "-C", SOURCES.toString(), "bash", "-o", "pipefail", "-c", copy, clone.toString())
                .output();
        maven(applications, "package", "-pl", "modular,plain", "-am");
        assertThat(applications.resolve("plain/target/surefire-reports/TEST-org.example.plain.GreeterTest.xml"))
                .content()
                .contains("tests=\"1\"", "errors=\"0\"", "skipped=\"0\"", "failures=\"0\"");

        maven(clone, "install", "-Dunchecked", "-pl", "api/client,api/embedded,api/testkit,daemons/pmxcfs", "-am");
        String version = ExternalCommand.of("sed", "-n", "s|^  <version>\\(.*\\)</version>|\\1|p", clone + "/pom.xml")
                .output()
                .strip();
        Path client = directory.resolve("repository/org/quorate/quorate-client/" + version);
        assertThat(client.resolve("quorate-client-" + version + "-sources.jar")).isNotEmptyFile();
        assertThat(client.resolve("quorate-client-" + version + "-javadoc.jar")).isNotEmptyFile();
        for (String application : List.of("modular", "plain")) {
            maven(applications.resolve(application), "clean", "package");
        }
    }
}

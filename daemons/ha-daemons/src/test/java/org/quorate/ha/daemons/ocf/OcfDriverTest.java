package org.quorate.ha.daemons.ocf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.ha.HaException;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.Section;
import org.quorate.ha.daemons.health.CommandOutcome;
import org.quorate.ha.spi.ResourceDriver;
import org.quorate.posix.process.UnixAccounts;

/** Runs the shipped script with a small agent. This class stands in for systemd. */
class OcfDriverTest implements ResourceDriver {
    private static final String SID = "ocf:data";

    @TempDir
    Path root;

    private final List<String> warnings = new ArrayList<>();
    private OcfDefinitions definitions;
    private OcfDriver driver;
    private boolean isActive;

    @BeforeEach
    void createAgent() throws IOException {
        Path shipped =
                Path.of("../../packaging/files/usr/lib/quorate/bin/ocf-agent").toAbsolutePath();
        script(
                "ocf-agent",
                "OCF_ROOT='%s' QUORATE_OCF_DEFINITIONS='%<s/run' exec sh '%s' \"$@\"".formatted(root, shipped));
        Files.createDirectories(root.resolve("resource.d/test"));
        script("resource.d/test/Agent", """
                cd "$OCF_ROOT"
                [ "$1" != meta-data ] || exec printf '<action name="%s" timeout="%s"/>' start 30m stop 120s monitor 90
                echo "$OCF_RESKEY_CRM_meta_timeout" >"$1.timeout"
                [ ! -e "$1.hangs" ] || sleep 60
                echo "$1" >>calls
                [ ! -e "$1.status" ] || exit "$(cat "$1.status")"
                case $1 in
                start) printf '%s\\n' "$OCF_RESOURCE_INSTANCE $QUORATE_FENCING_TOKEN $OCF_RESKEY_text" >up ;;
                stop) rm -f up ;;
                monitor) [ -e up ] || exit 7 ;;
                esac""");
        definitions = new OcfDefinitions(root.resolve("run"));
        driver = new OcfDriver(root.resolve("ocf-agent"), definitions, this, warnings::add);
    }

    private void script(String name, String text) throws IOException {
        Files.setPosixFilePermissions(
                Files.writeString(root.resolve(name), "#!/bin/sh\n" + text + "\n"),
                PosixFilePermissions.fromString("rwx------"));
    }

    private Resource manage(String agent) {
        return manage(agent, "check-timeout", "60");
    }

    private Resource manage(String agent, String key, String value) {
        Resource resource = Resource.of(
                Section.of("ocf", "data")
                        .with("agent", agent)
                        .with(key, value)
                        .with("params", "text=' $(id) `a` \\n \"*\" '"),
                null);
        driver.define(List.of(resource));
        return resource;
    }

    /** Asks again while the probe is under way, as the LRM does. */
    private boolean runs() {
        for (int attempt = 0; ; attempt++) {
            try {
                return driver.running(List.of(SID)).contains(SID);
            } catch (HaException e) {
                assertThat(attempt).as(e.getMessage()).isLessThan(15);
            }
        }
    }

    private int terminate(Path group) throws IOException, InterruptedException {
        ProcessBuilder script = new ProcessBuilder(root.resolve("ocf-agent").toString(), "data", "terminate");
        script.environment().put("QUORATE_OCF_CGROUP", group.toString());
        return script.start().waitFor();
    }

    @Test
    void aStopKillsAnyProcessButADaemonOfTheCluster() throws IOException, InterruptedException {
        assumeTrue(UnixAccounts.effectiveUser() == 0, "only root can install the filter");
        Path program =
                Files.copy(Path.of("/bin/sleep"), root.resolve("quorate-api"), StandardCopyOption.COPY_ATTRIBUTES);
        Process daemon = new ProcessBuilder(program.toString(), "600").start();
        Process other = new ProcessBuilder("sleep", "600").start();
        try {
            script("resource.d/test/Killer", "kill -0 %d && kill %d && kill %1$d".formatted(daemon.pid(), other.pid()));
            definitions.recordStart(Resource.of(Section.of("ocf", "data").with("agent", "test:Killer"), null), 0);

            assertThat(new OcfAgents(root.resolve("ocf-agent"), warnings::add)
                            .stop("data")
                            .describe())
                    .contains("Operation not permitted");
            assertThat(other.waitFor()).isEqualTo(128 + 15);
            assertThat(daemon.isAlive()).isTrue();
            assertThat(definitions.mayRun("data")).isTrue();
        } finally {
            daemon.destroy();
            other.destroy();
        }
    }

    @Test
    void aFailedCheckDoesNotRepeatAParameter() throws IOException {
        script("resource.d/test/Login", "echo \"refused: $OCF_RESKEY_word\"; exit 1");
        Resource resource = Resource.of(
                Section.of("ocf", "data").with("agent", "test:Login").with("params", "word=hunter2"), null);
        definitions.recordStart(resource, 0);
        assertThat(driver.check(resource)).contains("the agent's monitor has exited with status 1: refused: (hidden)");
    }

    @Test
    void whatAStopHasLeftInTheUnitGetsTimeToExit() throws IOException, InterruptedException {
        Process leftover = new ProcessBuilder("sh", "-c", "trap 'sleep 0.3; : >saved; exit' TERM; echo; read line")
                .directory(root.toFile())
                .start();
        try {
            assertThat(leftover.getInputStream().read()).isEqualTo('\n');
            Path session = Files.createDirectory(root.resolve("session-1.scope"));
            Files.writeString(session.resolve("cgroup.procs"), leftover.pid() + "\n");
            assertThat(terminate(session)).isEqualTo(64);
            assertThat(leftover.isAlive()).isTrue();

            assertThat(terminate(Files.move(session, root.resolve("quorate-ocf@data.service"))))
                    .isZero();
            assertThat(root.resolve("saved")).exists();
        } finally {
            leftover.destroyForcibly();
        }
    }

    @Test
    void theAgentGetsItsParametersAsTextAndTheDefinitionLastsUntilTheStop() throws IOException {
        Resource resource = manage("test:Agent");
        assertThat(runs()).isFalse();
        driver.start(SID, 42);
        assertThat(root.resolve("up")).hasContent("data 42  $(id) `a` \\n \"*\" ");
        assertThat(Files.getPosixFilePermissions(root.resolve("run/data")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(driver.check(resource)).isEmpty();

        Files.delete(root.resolve("up"));
        assertThat(driver.check(resource)).contains("the agent's monitor has exited with status 7");
        Files.writeString(root.resolve("stop.status"), "1");
        assertThatThrownBy(() -> driver.stop(SID, OptionalInt.empty())).hasMessageContaining("status 1");
        assertThat(runs()).isTrue();

        Files.delete(root.resolve("stop.status"));
        driver.stop(SID, OptionalInt.empty());
        assertThat(runs()).isFalse();
    }

    @Test
    void aResourceThatHasFailedIsAdoptedWithoutAStart() throws IOException {
        Files.writeString(root.resolve("monitor.status"), "1");
        manage("test:Agent");
        assertThat(runs()).isTrue();
        manage("test:Agent");
        driver.stop(SID, OptionalInt.empty());
        assertThat(Files.readAllLines(root.resolve("calls"))).containsExactly("monitor", "stop");
        assertThat(warnings).singleElement().asString().contains("counts as running");
    }

    @Test
    void aFailedStartIsCleanedUp() throws IOException {
        Files.writeString(root.resolve("start.status"), "1");
        manage("test:Agent");
        assertThatThrownBy(() -> driver.start(SID, 1)).hasMessageContaining("journalctl -u quorate-ocf@data.service");
        assertThat(Files.readAllLines(root.resolve("calls"))).endsWith("start", "stop");
        assertThat(runs()).isFalse();
    }

    @Test
    void aMissingAgentNeverCountsAsRunning() {
        manage("test:Absent");
        assertThatThrownBy(() -> driver.start(SID, 1)).hasMessageContaining("install the package resource-agents");
        assertThat(runs()).isFalse();
    }

    @Test
    void timeoutsComeFromTheMetadataUnlessTheyAreSet() {
        Resource resource = manage("test:Agent", "comment", "no timeouts");
        driver.start(SID, 1);
        assertThat(driver.check(resource)).isEmpty();
        driver.stop(SID, OptionalInt.empty());
        assertThat(root.resolve("start.timeout")).hasContent("1800000");
        assertThat(root.resolve("monitor.timeout")).hasContent("90000");
        assertThat(root.resolve("stop.timeout")).hasContent("120000");

        driver.start(SID, 2);
        manage("test:Agent", "stop-timeout", "900");
        driver.stop(SID, OptionalInt.empty());
        assertThat(root.resolve("stop.timeout")).hasContent("900000");
        assertThat(root.resolve("run").toFile().list()).containsExactly("data.used");
    }

    @Test
    void aStartIsKilledAtItsTimeout() throws IOException {
        Files.createFile(root.resolve("start.hangs"));
        manage("test:Agent", "start-timeout", "1");
        long began = System.nanoTime();
        assertThatThrownBy(() -> driver.start(SID, 1)).hasMessageContaining("cannot start");
        assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofSeconds(50));
        assertThat(runs()).isFalse();
    }

    @Test
    void aContainedResourceIsToldToStopAtOnce() throws IOException {
        manage("test:Agent");
        driver.start(SID, 1);
        definitions.skipCleanStop("data");
        assertThat(call("stop")).isTrue();
        assertThat(root.resolve("stop.timeout")).hasContent("5000");
        definitions.skipCleanStop("data");
        assertThat(runs()).isFalse();
    }

    @Test
    void aResourceThatAnEarlierReleaseStartedIsStopped() throws IOException {
        Files.writeString(
                Files.createDirectory(root.resolve("run")).resolve("data"),
                "OCF_RESOURCE_PROVIDER=test\nOCF_RESOURCE_TYPE=Agent\n");
        assertThat(call("stop")).isTrue();
        assertThat(root.resolve("stop.timeout")).hasContent("60000");
    }

    private boolean call(String action) {
        try {
            return CommandOutcome.of(
                            List.of(root.resolve("ocf-agent").toString(), "data", action),
                            new byte[0],
                            Duration.ofSeconds(60))
                    .hasSucceeded();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void start(String sid) {
        isActive = isActive || call("start");
        if (!isActive) {
            throw new HaException("the unit has failed");
        }
    }

    @Override
    public void stop(String sid, OptionalInt timeoutSeconds) {
        if (isActive) {
            isActive = false;
            boolean _ = call("stop");
        }
    }

    @Override
    public boolean supports(String type) {
        return true;
    }

    @Override
    public Set<String> running(Collection<String> sids) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void block(Set<String> unitSids) {
        throw new UnsupportedOperationException();
    }
}

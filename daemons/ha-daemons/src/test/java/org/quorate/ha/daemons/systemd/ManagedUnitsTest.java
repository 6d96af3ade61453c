package org.quorate.ha.daemons.systemd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.host.BlockedUnits;
import org.quorate.host.systemd.Confinement;

@SuppressWarnings("NullAway.Init") // The fields are set before each test.
class ManagedUnitsTest {
    private static final String WEB = "web.service";
    private static final String DB = "db.service";
    private static final String MOUNT = "FragmentPath=/run/systemd/generator/data.mount\nWhere=/data\nType=ext4\n";

    @TempDir
    Path root;

    private final Map<String, String> states = new HashMap<>();
    private final List<String> calls = new ArrayList<>();
    private final Map<String, String> properties = new HashMap<>();
    private long nanos = Duration.ofMinutes(1).toNanos();
    private Runnable afterShow = () -> {};
    private String jobs = "";
    private String failing = "";
    private Optional<String> foreignWork = Optional.of("docker-1f.scope");
    private boolean stopHangs;
    private boolean cancelsStop;
    private boolean hadPermit;
    private ManagedUnits units;

    @BeforeEach
    void createDriver() throws IOException {
        Files.createFile(Files.createDirectories(root.resolve("sys/fs/cgroup")).resolve("cgroup.controllers"));
        units = new ManagedUnits(new UnitHost(
                this::systemctl,
                root,
                new Permits(root.resolve("permits"), root.resolve("tokens")),
                new UnitRecords(root.resolve("records")),
                _ -> foreignWork,
                () -> nanos));
    }

    private Optional<String> systemctl(@SuppressWarnings("UnusedVariable") Duration limit, List<String> words)
            throws IOException {
        calls.add(String.join(" ", words));
        if (words.getFirst().equals(failing)) {
            throw new IOException(failing + " failed");
        }
        String unit = words.getLast();
        switch (words.getFirst()) {
            case "show" -> {
                Optional<String> answer = Optional.of(words.stream()
                        .skip(words.indexOf("--") + 1L)
                        .map(name -> "ControlGroup=/%s\nId=%s\nActiveState=%s\nLoadState=loaded\n%s"
                                .formatted(
                                        name,
                                        name.replace("alias", "corosync").replace("former", "renamed"),
                                        states.getOrDefault(name, "inactive"),
                                        properties.getOrDefault(name, "")))
                        .collect(Collectors.joining("\n")));
                afterShow.run();
                return answer;
            }
            case "list-jobs" -> {
                return Optional.of(jobs);
            }
            case "start" -> hadPermit = Files.exists(root.resolve("permits").resolve(unit));
            case "stop" -> {
                if (cancelsStop) {
                    cancelsStop = false;
                    throw new IOException("Job for " + unit + " canceled.");
                }
                if (stopHangs) {
                    return Optional.empty();
                }
                states.remove(unit);
            }
            case "kill" -> {
                stopHangs = false;
                populate(unit, 0);
            }
            case "reset-failed" -> states.remove(unit);
            default -> assertThat(words.getFirst()).isIn("daemon-reload", "restart");
        }
        return Optional.of("");
    }

    private void populate(String unit, int populated) throws IOException {
        Path group = Files.createDirectories(root.resolve("sys/fs/cgroup").resolve(unit));
        Files.writeString(group.resolve("cgroup.events"), "populated " + populated + "\nfrozen 0\n");
    }

    @Test
    void aUnitWhoseNameBecomesAnAliasStillRunsAndCanBeStopped() throws IOException {
        states.put("former.service", "active");
        assertThat(units.running(List.of("former.service"))).isEmpty();

        write(dropIn("former.service"), "");
        units.blockExactly(Set.of("former.service"), Set.of());
        assertThat(units.running(List.of("former.service"))).containsExactly("former.service");
        units.stop("former.service", Optional.empty());
        assertThat(units.running(List.of("former.service"))).isEmpty();
    }

    @Test
    void theTokenIsInTheFileThatTheDropInNames() throws IOException {
        Path token = root.resolve("tokens").resolve(WEB);
        units.blockExactly(Set.of(WEB), Set.of());
        assertThat(BlockedUnits.dropIn(root.resolve("etc/systemd/system"), WEB))
                .content()
                .contains("EnvironmentFile=-" + token + "\n");
        units.start(WEB, 42);
        assertThat(token).hasContent("QUORATE_FENCING_TOKEN=42");
        units.start(WEB, 0);
        assertThat(token).doesNotExist();
    }

    @Test
    void aSoftRebootIsAReboot() throws IOException {
        jobs = "6 soft-reboot.target start waiting\n7 shutdown.target start waiting\n";
        assertThat(SystemTransition.query(this::systemctl)).isEqualTo(SystemTransition.REBOOT);
    }

    @Test
    void onlyTheWaitingStartsOfTheClusterStackAreReleased() throws IOException {
        states.put("pve-cluster.service", "active");
        jobs = "1 corosync.service start waiting\n2 pve-cluster.service restart waiting\n3 web.service start waiting\n";
        assertThat(WaitingStarts.release(this::systemctl)).containsExactly("corosync.service");
        assertThat(actions()).containsExactly("start --no-block --job-mode=ignore-dependencies -- corosync.service");

        states.put("pve-cluster.service", "activating");
        jobs = "1 corosync.service stop waiting\n2 pve-cluster.service restart waiting\n";
        assertThat(WaitingStarts.release(this::systemctl)).containsExactly("pve-cluster.service");
    }

    private List<String> actions() {
        return calls.stream()
                .filter(call -> !call.matches("(show|list-jobs) .*"))
                .toList();
    }

    @Test
    void everythingButAnInactiveUnitWithoutProcessesRunsAndOneCallTells() throws IOException {
        for (String state : List.of("active", "activating", "deactivating", "reloading", "new", "failed", "inactive")) {
            states.put(state + ".service", state);
        }
        states.put("leftover.service", "failed");
        populate("leftover.service", 1);
        populate("inactive.service", 0);

        assertThat(units.running(states.keySet()))
                .map(unit -> unit.replace(".service", ""))
                .containsExactlyInAnyOrder("active", "activating", "deactivating", "reloading", "new", "leftover");
        assertThat(calls).hasSize(1);
    }

    @Test
    void anUnansweredQueryIsAnErrorAndNeverMeansStopped() {
        failing = "show";
        assertThatIOException().isThrownBy(() -> units.running(List.of(WEB)));
    }

    @Test
    void dropInsFollowTheResourcesWithOneReloadForEachChange() throws IOException {
        Path directory = root.resolve("etc/systemd/system");
        units.blockExactly(Set.of(WEB, DB), Set.of());
        units.blockExactly(Set.of(WEB, DB), Set.of());
        assertThat(actions()).containsExactly("daemon-reload");
        assertThat(BlockedUnits.dropIn(directory, WEB))
                .content()
                .contains("\nAssertPathExists=" + root.resolve("permits").resolve(WEB) + "\n");

        Files.writeString(BlockedUnits.dropIn(directory, WEB), "edited");
        Path own = Files.createFile(directory.resolve(WEB + ".d/override.conf"));
        units.blockExactly(Set.of(WEB), Set.of());
        assertThat(BlockedUnits.dropIn(directory, WEB)).content().contains("AssertPathExists");
        assertThat(directory.resolve(DB + ".d")).doesNotExist();

        units.blockExactly(Set.of(), Set.of());
        assertThat(BlockedUnits.list(directory)).isEmpty();
        assertThat(own).exists();
        assertThat(actions()).containsExactly("daemon-reload", "daemon-reload", "daemon-reload");
    }

    @Test
    void aFailedReloadIsRepeated() throws IOException {
        for (Set<String> wanted : List.of(Set.of(WEB), Set.<String>of())) {
            failing = "daemon-reload";
            assertThatIOException().isThrownBy(() -> units.blockExactly(wanted, Set.of()));
            failing = "";
            calls.clear();
            units.blockExactly(wanted, Set.of());
            assertThat(actions()).containsExactly("daemon-reload");
        }
    }

    @Test
    void aUnitThatIsNoResourceOfItsOwnHasItsPermitOnlyDuringAStart() throws IOException {
        states.put(WEB, "failed");
        units.start(WEB, 0);
        assertThat(actions()).containsExactly("reset-failed -- web.service", "start -- web.service");
        assertThat(hadPermit).isTrue();
        assertThat(root.resolve("permits")).isEmptyDirectory();

        failing = "start";
        assertThatIOException().isThrownBy(() -> units.start(DB, 0));
        assertThat(root.resolve("permits")).isEmptyDirectory();
    }

    @Test
    void refusedUnitsAreNeverTouched() throws IOException {
        Set<String> refused = Set.of("alias.service", "corosync.service", "../a.service", "*.service");
        refused.forEach(unit -> states.put(unit, "active"));

        units.blockExactly(refused, Set.of());
        assertThat(units.running(refused)).isEmpty();
        for (String unit : refused) {
            assertThatIOException().isThrownBy(() -> units.start(unit, 0)).withMessageContaining(unit);
            assertThatIOException().isThrownBy(() -> units.stop(unit, Optional.empty()));
        }
        assertThat(actions()).isEmpty();
        assertThat(root.resolve("etc/systemd/system")).doesNotExist();
    }

    @Test
    void aStopKillsWhatTheUnitLeavesBehind() throws IOException {
        states.put(WEB, "active");
        populate(WEB, 1);
        units.stop(WEB, Optional.empty());
        assertThat(actions())
                .containsExactly("stop --job-mode=replace -- web.service", "kill --signal=KILL -- web.service");
    }

    @Test
    void aUnitIsKilledWhenItsGraceIsOver() throws IOException {
        states.put(WEB, "active");
        stopHangs = true;
        units.stop(WEB, Optional.of(Duration.ofSeconds(7)));
        assertThat(actions()).map(call -> call.substring(0, 4)).containsExactly("stop", "stop", "kill", "stop");
    }

    @Test
    void duringAShutdownAStopDoesNotWaitForTheJobOfTheManager() throws IOException {
        jobs = "81 web.service stop waiting\n 7 shutdown.target start waiting\n";
        assertThat(SystemTransition.query(this::systemctl)).isEqualTo(SystemTransition.SHUTDOWN);
        jobs += " 2 reboot.target start waiting\n";
        assertThat(SystemTransition.query(this::systemctl)).isEqualTo(SystemTransition.REBOOT);

        states.put(WEB, "active");
        units.stop(WEB, Optional.empty());
        assertThat(actions()).containsExactly("stop --job-mode=ignore-dependencies -- web.service");
    }

    @Test
    void theOwnerMayRestartItsUnitUntilTheUnitIsReportedAsStopped() throws IOException {
        adopt(WEB);
        states.remove(WEB);
        properties.put(WEB, "Job=17\n");
        assertThat(units.running(List.of(WEB))).containsExactly(WEB);
        assertThat(units.isDegraded(WEB)).isFalse();

        states.put(WEB, "active");
        properties.remove(WEB);
        assertThat(units.isRestarting(WEB, Duration.ofSeconds(60))).isTrue();
        nanos += Duration.ofSeconds(61).toNanos();
        assertThat(units.isRestarting(WEB, Duration.ofSeconds(60))).isFalse();
        assertThat(root.resolve("permits").resolve(WEB)).exists();

        states.remove(WEB);
        assertThat(units.running(List.of(WEB))).isEmpty();
        assertThat(root.resolve("permits")).isEmptyDirectory();
    }

    @Test
    void aUnitThatUsesItsPermitAtTheLastMomentCountsAsRunning() throws IOException {
        adopt(WEB);
        states.remove(WEB);
        afterShow = () -> states.put(WEB, "activating");

        assertThat(units.running(List.of(WEB))).containsExactly(WEB);
    }

    @Test
    void aUnitThatItsPackageHasStoppedIsAwaitedForALimitedTime() throws IOException {
        write(root.resolve("var/lib/dpkg/updates/0001"), "");
        Files.setLastModifiedTime(root.resolve("var/lib/dpkg/updates"), FileTime.fromMillis(0));
        Object inode = Files.getAttribute(Files.createFile(root.resolve("var/lib/dpkg/lock")), "unix:ino");
        write(root.resolve("proc/locks"), "1: POSIX  ADVISORY  WRITE 77 fe:00:" + inode + " 0 EOF\n");
        adopt(WEB, DB);
        states.putAll(Map.of(WEB, "failed", DB, "inactive"));

        assertThat(units.running(List.of(WEB, DB))).containsExactly(DB);
        nanos += UnitMonitor.RESTART_TIME.toNanos();
        assertThat(units.running(List.of(DB))).isEmpty();

        adopt(DB);
        states.remove(DB);
        assertThat(units.running(List.of(DB))).containsExactly(DB);
        write(root.resolve("proc/locks"), "");
        afterShow = () -> properties.put(DB, "Job=4\n");
        assertThat(units.running(List.of(DB))).containsExactly(DB);
        assertThat(actions())
                .as("dpkg has ended and left it stopped")
                .containsExactly("start --no-block -- db.service");
    }

    @Test
    void aUnitThatStaysUpIsWatchedWithoutAProcess() throws IOException {
        properties.put(WEB, "InvocationID=abc\n");
        Path link = Files.createDirectories(root.resolve("run/systemd/units")).resolve("invocation:" + WEB);
        Files.createSymbolicLink(link, Path.of("abc"));
        adopt(WEB);

        assertThat(units.running(List.of(WEB))).containsExactly(WEB);
        assertThat(calls).isEmpty();

        Files.delete(link);
        states.remove(WEB);
        assertThat(units.running(List.of(WEB))).isEmpty();
    }

    @Test
    void thePartsOfAnUmbrellaAreBlockedWatchedAndStoppedWithIt() throws IOException {
        properties.put(WEB, "Type=oneshot\nWants=db.service\n");
        properties.put(DB, "PartOf=web.service\nRequires=data.mount\n");
        properties.put("data.mount", MOUNT);
        states.putAll(Map.of(DB, "active", "data.mount", "active"));
        adopt(WEB);
        assertThat(List.of(DB, "data.mount"))
                .allSatisfy(part -> assertThat(dropIn(part))
                        .content()
                        .contains("AssertPathExists=" + root.resolve("permits").resolve(WEB)));

        states.put(DB, "failed");
        assertThat(units.running(List.of(WEB))).containsExactly(WEB);
        assertThat(units.isDegraded(WEB)).isTrue();

        states.put(DB, "active");
        units.stop(WEB, Optional.empty());
        assertThat(actions()).map(call -> call.replaceFirst(".* ", "")).containsExactly(WEB, DB, "data.mount");
        states.put(WEB, "active");
        assertThat(units.running(List.of(WEB))).isEmpty();

        units.blockExactly(List.of(), Set.of());
        assertThat(root.resolve("etc/systemd/system")).isEmptyDirectory();
    }

    @Test
    void aMountStaysAPartUntilTheInstanceThatMountedItHasStopped() throws IOException {
        properties.putAll(Map.of(WEB, "Requires=data.mount\n", "data.mount", MOUNT));
        states.put("data.mount", "active");
        adopt(WEB);
        properties.remove(WEB);
        nanos += Duration.ofMinutes(2).toNanos();
        units.blockExactly(List.of(WEB), Set.of());

        units.stop(WEB, Optional.empty());

        assertThat(states).isEmpty();
    }

    @Test
    void aFailedStartUnmountsButTheMountOfAnotherResourceIsOnlyBlocked() throws IOException {
        properties.putAll(Map.of(WEB, "Requires=data.mount\n", "data.mount", MOUNT));
        states.put("data.mount", "active");
        units.blockExactly(List.of(WEB), Set.of("/data"));
        assertThat(units.running(List.of(WEB))).isEmpty();
        assertThat(dropIn("data.mount")).exists();

        units.blockExactly(List.of(WEB), Set.of());
        failing = "start";
        assertThatIOException().isThrownBy(() -> units.start(WEB, 0));
        assertThat(states).isEmpty();
    }

    @Test
    void delegatedWorkCountsAsRunningUntilAStopCommandHasEndedIt() throws IOException {
        String start = "FragmentPath=/web\nExecStartEx={ path=docker ; argv[]=docker run app ; flags= ; status=0/0 }\n";
        String stop =
                "ExecStop={ path=docker ; argv[]=docker stop app ; ignore_errors=no ; code=exited ; status=%d }\n";
        write(root.resolve("web"), "[Service]\nExecStop=old\nExecStop=\nExecStop = docker stop \\\n'a p'\n");
        for (String failure : List.of("", stop.formatted(1))) {
            properties.put(WEB, start + failure);
            adopt(WEB);
            assertThatIOException()
                    .isThrownBy(() -> units.stop(WEB, Optional.empty()))
                    .withMessageContaining("docker run");
            assertThat(units.running(List.of(WEB))).containsExactly(WEB);
            nanos += Duration.ofMinutes(2).toNanos();
        }

        properties.put(WEB, start + stop.formatted(0));
        adopt(WEB);
        units.stop(WEB, Optional.empty());
        assertThat(units.running(List.of(WEB))).isEmpty();
        assertThat(dropIn(WEB)).content().endsWith("goes on.\nExecStopPost=-docker stop  'a p'\n");
    }

    @Test
    void aClientThatAnUnknownProgramRunsIsFoundBeforeTheStop() throws IOException {
        properties.put(WEB, "ExecStartEx={ path=launcher ; argv[]=launcher ; flags= ; status=0/0 }\n");
        adopt(WEB);
        write(root.resolve("sys/fs/cgroup/web.service/cgroup.procs"), "7\n8\n");
        write(root.resolve("proc/8/comm"), "docker\n");
        write(root.resolve("proc/8/cmdline"), "/usr/bin/docker\0run\0app\0");
        nanos += Duration.ofSeconds(5).toNanos();

        assertThatIOException()
                .isThrownBy(() -> units.stop(WEB, Optional.empty()))
                .withMessageContaining("docker run");
    }

    @Test
    void aUnitWithoutAProcessRunsOnIfItsStopCommandFails() throws IOException {
        properties.put(WEB, "ExecStop={ path=umount ; ignore_errors=no ; code=exited ; status=32 }\n");
        adopt(WEB);

        assertThatIOException()
                .isThrownBy(() -> units.stop(WEB, Optional.empty()))
                .withMessageContaining("without a process");
        assertThat(units.running(List.of(WEB))).containsExactly(WEB);
    }

    @Test
    void aRestartByTheOperatorDoesNotFailAStop() throws IOException {
        adopt(WEB);
        cancelsStop = true;

        units.stop(WEB, Optional.empty());

        assertThat(states).isEmpty();
    }

    @Test
    void toReplaceOneInstanceOfAnUmbrellaIsNoFailure() throws IOException {
        properties.put(WEB, "Type=oneshot\nWants=db.service old.service\n");
        states.putAll(Map.of(DB, "active", "old.service", "active"));
        adopt(WEB);
        states.remove("old.service");
        properties.put(WEB, "Type=oneshot\nWants=db.service new.service\n");
        nanos += Duration.ofMinutes(2).toNanos();
        units.blockExactly(List.of(WEB), Set.of());

        assertThat(units.running(List.of(WEB))).containsExactly(WEB);
        assertThat(units.isDegraded(WEB)).isFalse();
    }

    @Test
    void theWorkOfADeadClientRunsOnUntilItIsSeenToHaveEnded() throws IOException {
        String docker = """
                ExecStartEx={ path=docker ; argv[]=docker run app ; flags= ; status=0/0 }
                ExecStopPost={ path=docker ; argv[]=docker stop app ; ignore_errors=yes ; code=exited ; status=1 }
                """;
        properties.put(WEB, docker + "ExecMainStatus=3\n");
        adopt(WEB);
        states.put(WEB, "failed");
        assertThat(units.running(List.of(WEB))).isEmpty();

        properties.put(WEB, docker + "ExecMainStatus=125\n");
        assertThat(units.running(List.of(WEB))).containsExactly(WEB);
        assertThatIOException().isThrownBy(() -> units.stop(WEB, Optional.empty()));
        assertThat(units.running(List.of(WEB))).containsExactly(WEB);

        foreignWork = Optional.empty();
        units.stop(WEB, Optional.empty());
        assertThat(units.running(List.of(WEB))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            docker run -d app,                        false
            systemd-run tick,                         false
            docker exec app tick,                     true
            docker start app,                         true
            docker compose run app,                   true
            virsh start db,                           true
            systemctl start enabled,                  true
            docker run init && docker exec app tick,  true
            """)
    void afterAFailedStopASearchRulesOutOnlyWorkThatGetsANewCgroup(String line, boolean countsAsRunning)
            throws IOException {
        foreignWork = Optional.empty();
        for (String phase : List.of("ExecStop", "ExecStopPost")) {
            properties.put(WEB, """
                    ExecStartEx={ path=sh ; argv[]=sh -c %s ; flags= ; status=0/0 }
                    %s={ path=end ; ignore_errors=no ; code=exited ; status=1 }
                    """.formatted(line, phase));
            adopt(WEB);
            assertThat(catchIOException(() -> units.stop(WEB, Optional.empty())) != null)
                    .isEqualTo(countsAsRunning);
            assertThat(units.running(List.of(WEB)).contains(WEB)).isEqualTo(countsAsRunning);
            units.blockExactly(List.of(), Set.of());
        }
    }

    @Test
    void aRecordThatDoesNotSayWhereTheWorkRunsAllowsNoSearch() throws IOException {
        write(root.resolve("records/units/web.service"), "\n\nDELEGATED\nit runs docker\n7\n");
        assertThat(new UnitRecords(root.resolve("records")).of(WEB).confinement())
                .isEqualTo(new Confinement(Confinement.Level.DELEGATED, "it runs docker", true));
    }

    @Test
    void aLocalCleanUpDoesNotEndTheWorkOfADeadClient() throws IOException {
        properties.put(WEB, """
                ExecStartEx={ path=docker ; argv[]=docker run app ; flags= ; status=0/0 }
                ExecStopPost={ path=docker ; argv[]=docker stop app ; ignore_errors=yes ; code=exited ; status=1 }
                ExecStopPost={ path=/bin/rm ; argv[]=/bin/rm -f app.cid ; ignore_errors=yes ; code=exited ; status=0 }
                ExecMainStatus=125
                """);
        adopt(WEB);
        states.put(WEB, "failed");
        assertThat(units.running(List.of(WEB))).containsExactly(WEB);
    }

    @ParameterizedTest
    @CsvSource({
        "Type=oneshot, docker run -d app",
        "RemainAfterExit=yes, docker compose up -d",
        "Type=simple, systemd-run --wait tick",
        "Type=simple, docker exec app tick"
    })
    void theFailureToStopDetachedWorkIsNotIgnored(String setting, String line) throws IOException {
        write(root.resolve("web"), "ExecStop=-logger bye\nExecStop=+-docker stop app\nExecStop=-docker kill app\n");
        properties.put(WEB, setting + "\nFragmentPath=/web\n" + startsWith(line));
        adopt(WEB);
        assertThat(dropIn(WEB))
                .content()
                .contains("\nExecStop=\nExecStop=-logger bye\nExecStop=+docker stop app\nExecStop=-docker kill app\n");
    }

    @Test
    void aSearchForCgroupsDoesNotExcuseAPoolThatIsStillImported() throws IOException {
        foreignWork = Optional.empty();
        properties.put(
                WEB, "Requires=db.service\n" + startsWith("docker run app") + ran("ExecStop", "docker stop app", 0));
        properties.put(
                DB,
                "Type=oneshot\nPartOf=web.service\n" + startsWith("zpool import a")
                        + ran("ExecStop", "zpool export a", 1));
        states.put(DB, "active");
        adopt(WEB);
        assertThatIOException().isThrownBy(() -> units.stop(WEB, Optional.empty()));
    }

    @Test
    void aKilledHelperOfAContainerLeavesNoWorkBehind() throws IOException {
        properties.put(
                WEB, "Wants=db.service\n" + startsWith("docker start -a app") + ran("ExecStop", "docker stop app", 0));
        properties.put(DB, "PartOf=web.service\nExecMainCode=2\nResult=timeout\n" + startsWith("helper"));
        states.put(DB, "failed");
        adopt(WEB);
        units.stop(WEB, Optional.empty());
        assertThat(units.running(List.of(WEB))).isEmpty();
    }

    @Test
    void aLaterCommandDoesNotExcuseTheFailureToStopTheWorkOfADeadClient() throws IOException {
        properties.put(
                WEB,
                "ExecMainCode=2\n" + startsWith("docker run app") + ran("ExecStopPost", "docker stop app", 1)
                        + ran("ExecStopPost", "notify", 0));
        adopt(WEB);
        states.put(WEB, "failed");
        assertThat(units.running(List.of(WEB))).containsExactly(WEB);
    }

    @ParameterizedTest
    @CsvSource({"1, docker-1f.scope, true", "1, , false", "0, docker-1f.scope, false"})
    void aFailedComposeCountsAsRunningIfItMayHaveLeftAContainer(int statusOfDown, String younger, boolean runs)
            throws IOException {
        foreignWork = Optional.ofNullable(younger);
        properties.put(
                WEB,
                "ExecMainStatus=1\n" + startsWith("docker compose up")
                        + ran("ExecStopPost", "docker compose down", statusOfDown)
                                .replace("errors=no", "errors=yes"));
        adopt(WEB);
        states.put(WEB, "failed");
        assertThat(catchIOException(() -> units.stop(WEB, Optional.empty())) != null)
                .isEqualTo(runs);
        assertThat(units.running(List.of(WEB)).contains(WEB)).isEqualTo(runs);
    }

    @Test
    void aReloadDoesNotEraseAFailedStop() throws IOException {
        properties.put(
                WEB,
                startsWith("virsh start db") + "ExecMainStatus=0\nExecStop={ path=end ; code=(null) ; status=0/0 }\n");
        adopt(WEB);
        afterShow = () -> states.putIfAbsent(WEB, "failed");
        assertThatIOException().isThrownBy(() -> units.stop(WEB, Optional.empty()));
    }

    @Test
    void aStartAppliesTheDropInsOnlyIfTheLastExaminationHasNot() throws IOException {
        failing = "daemon-reload";
        assertThatIOException().isThrownBy(() -> units.blockExactly(List.of(WEB, DB), Set.of()));
        failing = "";
        calls.clear();
        units.start(WEB, 0);
        write(dropIn(WEB), "edited");
        units.start(DB, 0);
        assertThat(actions()).containsExactly("daemon-reload", "start -- web.service", "start -- db.service");
    }

    private static String startsWith(String line) {
        return "ExecStartEx={ path=%s ; argv[]=%s ; flags= ; status=0/0 }\n".formatted(line.split(" ")[0], line);
    }

    private static String ran(String phase, String line, int status) {
        return "%s={ path=%s ; argv[]=%s ; ignore_errors=no ; code=exited ; status=%d }\n"
                .formatted(phase, line.split(" ")[0], line, status);
    }

    @Test
    void workThatNothingEndsIsNotStartedAgainOnItsOwnNode() throws IOException {
        properties.put(
                WEB, "ExecStartEx={ path=systemd-run ; argv[]=systemd-run --wait tick ; flags= ; status=0/0 }\n");
        adopt(WEB);
        states.remove(WEB);
        assertThatIOException().isThrownBy(() -> units.start(WEB, 0)).withMessageContaining("end it by hand");
        assertThat(actions()).isEmpty();
        foreignWork = Optional.empty();
        units.start(WEB, 0);
        assertThat(actions()).containsExactly("start -- web.service");
    }

    private void adopt(String... names) throws IOException {
        units.blockExactly(List.of(names), Set.of());
        for (String unit : names) {
            states.put(unit, "active");
            assertThat(units.running(List.of(unit))).containsExactly(unit);
            units.retain(unit);
        }
        calls.clear();
    }

    private Path dropIn(String unit) {
        return BlockedUnits.dropIn(root.resolve("etc/systemd/system"), unit);
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, text);
    }
}

package org.quorate.ha.daemons.systemd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
import org.quorate.host.BlockedUnits;

@SuppressWarnings("NullAway.Init") // The fields are set before each test.
class ManagedUnitsTest {
    private static final String WEB = "web.service";
    private static final String DB = "db.service";

    @TempDir
    Path root;

    private final Map<String, String> states = new HashMap<>();
    private final List<String> calls = new ArrayList<>();
    private String jobs = "";
    private String failing = "";
    private boolean stopHangs;
    private boolean hadPermit;
    private ManagedUnits units;

    @BeforeEach
    void createDriver() throws IOException {
        Files.createFile(Files.createDirectory(root.resolve("cgroup")).resolve("cgroup.controllers"));
        units = new ManagedUnits(
                this::systemctl,
                root.resolve("units"),
                root.resolve("permits"),
                root.resolve("tokens"),
                root.resolve("cgroup"));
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
                return Optional.of(words.stream()
                        .skip(words.indexOf("--") + 1L)
                        .map(name -> "ControlGroup=/%s\nId=%s\nActiveState=%s\n"
                                .formatted(
                                        name,
                                        name.replace("alias", "corosync").replace("former", "renamed"),
                                        states.getOrDefault(name, "inactive")))
                        .collect(Collectors.joining("\n")));
            }
            case "list-jobs" -> {
                return Optional.of(jobs);
            }
            case "start" -> hadPermit = Files.exists(root.resolve("permits").resolve(unit));
            case "stop" -> {
                if (stopHangs) {
                    return Optional.empty();
                }
                states.remove(unit);
            }
            case "kill" -> {
                stopHangs = false;
                populate(unit, 0);
            }
            default -> assertThat(words.getFirst()).isIn("daemon-reload", "reset-failed", "restart");
        }
        return Optional.of("");
    }

    private void populate(String unit, int populated) throws IOException {
        Path group = Files.createDirectories(root.resolve("cgroup").resolve(unit));
        Files.writeString(group.resolve("cgroup.events"), "populated " + populated + "\nfrozen 0\n");
    }

    @Test
    void aUnitWhoseNameBecomesAnAliasStillRunsAndCanBeStopped() throws IOException {
        states.put("former.service", "active");
        assertThat(units.running(List.of("former.service"))).isEmpty();

        new UnitBlocker(root.resolve("units"), root.resolve("permits"), root.resolve("tokens")).block("former.service");
        assertThat(units.running(List.of("former.service"))).containsExactly("former.service");
        units.stop("former.service", Optional.empty());
        assertThat(units.running(List.of("former.service"))).isEmpty();
    }

    @Test
    void theTokenIsInTheFileThatTheDropInNames() throws IOException {
        Path token = root.resolve("tokens").resolve(WEB);
        units.blockExactly(Set.of(WEB));
        assertThat(BlockedUnits.dropIn(root.resolve("units"), WEB))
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
        Path directory = root.resolve("units");
        units.blockExactly(Set.of(WEB, DB));
        units.blockExactly(Set.of(WEB, DB));
        assertThat(actions()).containsExactly("daemon-reload");
        assertThat(BlockedUnits.dropIn(directory, WEB))
                .content()
                .contains("\nAssertPathExists=" + root.resolve("permits").resolve(WEB) + "\n");

        Files.writeString(BlockedUnits.dropIn(directory, WEB), "edited");
        Path own = Files.createFile(directory.resolve(WEB + ".d/override.conf"));
        units.blockExactly(Set.of(WEB));
        assertThat(BlockedUnits.dropIn(directory, WEB)).content().contains("AssertPathExists");
        assertThat(directory.resolve(DB + ".d")).doesNotExist();

        units.blockExactly(Set.of());
        assertThat(BlockedUnits.list(directory)).isEmpty();
        assertThat(own).exists();
        assertThat(actions()).containsExactly("daemon-reload", "daemon-reload", "daemon-reload");
    }

    @Test
    void aFailedReloadIsRepeated() throws IOException {
        for (Set<String> wanted : List.of(Set.of(WEB), Set.<String>of())) {
            failing = "daemon-reload";
            assertThatIOException().isThrownBy(() -> units.blockExactly(wanted));
            failing = "";
            calls.clear();
            units.blockExactly(wanted);
            assertThat(actions()).containsExactly("daemon-reload");
        }
    }

    @Test
    void thePermitExistsOnlyDuringAStart() throws IOException {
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

        units.blockExactly(refused);
        assertThat(units.running(refused)).isEmpty();
        for (String unit : refused) {
            assertThatIOException().isThrownBy(() -> units.start(unit, 0)).withMessageContaining(unit);
            assertThatIOException().isThrownBy(() -> units.stop(unit, Optional.empty()));
        }
        assertThat(actions()).isEmpty();
        assertThat(root.resolve("units")).doesNotExist();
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
}

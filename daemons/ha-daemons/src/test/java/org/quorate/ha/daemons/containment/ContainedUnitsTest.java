package org.quorate.ha.daemons.containment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.lease.GuardedService;
import org.quorate.host.systemd.Confinement;
import org.quorate.host.systemd.Systemctl;
import org.quorate.host.systemd.UnitDefinition;
import org.quorate.host.systemd.UnitGraph;

/** Which units the guard contains with a service, and whether they may stay paused, on a made-up systemd. */
class ContainedUnitsTest {
    private static final String DB = "db.service";
    private static final String SID = "systemd:" + DB;
    private static final String ACTIVE = "ActiveState=active";
    private static final String RELEASE = "ExecStopPost={ path=/bin/rm ; argv[]=/bin/rm /mnt/lock ; status=0/0 }";

    private final Map<String, String> units = new HashMap<>();
    private final Set<String> haveRun = new HashSet<>();
    private final Systemctl systemctl = (_, words) -> Optional.of(words.stream()
            .skip(words.indexOf("--") + 1L)
            .map(unit -> "Id=" + unit + '\n' + show(unit, words.get(1)))
            .collect(Collectors.joining("\n")));

    private String show(String unit, String option) {
        List<String> asked = List.of(option.split("[=,]"));
        return units.getOrDefault(unit, "ActiveState=inactive")
                .lines()
                .filter(line -> asked.contains(line.split("=", 2)[0]))
                .map(line -> line + '\n')
                .collect(Collectors.joining());
    }

    private void define(String unit, String... lines) {
        units.put(unit, String.join("\n", lines));
    }

    private ServiceProcesses frozenService() throws IOException {
        return contained(true);
    }

    private ServiceProcesses contained(boolean mayContinue) throws IOException {
        GuardedService service = new GuardedService(SID, 1, OnIsolation.FREEZE, 0, mayContinue);
        return Containment.withDependents(ServiceProcesses.of(List.of(service), systemctl), haveRun, systemctl)
                .getFirst();
    }

    @Test
    void theDependentOfAStoppedResourceCountsOnlyIfAnEarlierAttemptFoundTheResourceRunning() throws IOException {
        define(DB, "ActiveState=inactive", "ConsistsOf=exporter.service");
        define("exporter.service", ACTIVE);
        assertThat(contained(false).mayRun()).isFalse();

        haveRun.add(SID);
        assertThat(contained(false).mayRun()).isTrue();
    }

    @Test
    void noStopIsRequestedThatSystemdWouldRefuseOrNeverFinish() throws IOException {
        define(DB, "ActiveState=failed", "RequiredBy=dev-mapper-data.device setup.service");
        define("dev-mapper-data.device", ACTIVE);
        define("setup.service", ACTIVE, "RefuseManualStop=yes");

        assertThat(frozenService().units()).containsExactly(DB);
        assertThat(frozenService().mayRun()).isFalse();
    }

    @Test
    void aDependentWhoseFilesHangIsOfUnknownConfinement() throws IOException {
        define(DB, ACTIVE, "RequiredBy=backup.service");
        UnitDefinition backup = new UnitGraph(systemctl)
                .dependents(List.of(
                        Objects.requireNonNull(frozenService().family()).unit().properties()))
                .getFirst();
        CompletableFuture<Confinement> hanging = new CompletableFuture<>();

        assertThat(ServiceProcesses.inTime(backup, hanging::join).level()).isEqualTo(Confinement.Level.UNKNOWN);
        assertThat(hanging.cancel(false)).isTrue();
    }

    private Map<String, String> obstacles(ServiceProcesses service) {
        return new PauseCheck(systemctl, new SharedStorage(Path.of("/"), new HungExits(Path.of("/proc"))))
                .obstacles(List.of(service));
    }

    @Test
    void runningDependentsAreStoppedBeforeWhatTheyNeed() throws IOException {
        define(DB, ACTIVE, "RequiredBy=app.service idle.service corosync.service");
        define("corosync.service", ACTIVE);
        define("app.service", ACTIVE, "ConsistsOf=worker.service");
        define("worker.service", "ActiveState=activating");

        assertThat(frozenService().units()).containsExactly("worker.service", "app.service", DB);
    }

    @Test
    void aServiceIsNotGoneWhileADependentRuns() throws IOException {
        define(DB, "ActiveState=failed", "RequiredBy=backup.service");
        assertThat(frozenService().mayRun()).isFalse();

        define("backup.service", ACTIVE);
        assertThat(frozenService().mayRun()).isTrue();
    }

    @Test
    void aDependentThatRunsAContainerIsNotContainedByItsCgroup() throws IOException {
        define(DB, ACTIVE, "RequiredBy=app.service");
        define("app.service", ACTIVE, "ExecStartEx={ path=docker ; argv[]=docker run app ; flags= ; status=0/0 }");

        assertThat(frozenService().delegation())
                .hasValue("app.service hands its work to another cgroup with 'docker run'");
    }

    @Test
    void freezePausesAUnitWithAHarmlessStopAndAGuestWithoutLookingAtTheirFiles() throws IOException {
        define(DB, ACTIVE, "PIDFile=/run/db.pid", "ConsistsOf=db.timer");
        define("db.timer", ACTIVE);
        GuardedService guest = new GuardedService("vm:100", 1, OnIsolation.FREEZE, 0, true);

        assertThat(obstacles(frozenService())).isEmpty();
        assertThat(obstacles(new ServiceProcesses(guest, null, List.of(), true, true, true)))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {RELEASE, "ExecStop={ path=/usr/bin/pg_ctlcluster ; status=0/0 }", "PIDFile=/mnt/db.pid"})
    void freezeKillsAUnitWhoseStopWouldActAfterATakeover(String setting) throws IOException {
        define(DB, ACTIVE, setting);

        assertThat(obstacles(frozenService()))
                .containsEntry(SID, "its " + setting.split("=", 2)[0] + "= would act while a new instance runs");
    }

    @Test
    void theStopOfADependentOrOfAMountCountsToo() throws IOException {
        define(DB, ACTIVE, "RequiredBy=app.service data.mount");
        define("app.service", ACTIVE, RELEASE);
        assertThat(obstacles(frozenService()).get(SID)).contains("ExecStopPost=");

        define("app.service", ACTIVE);
        define("data.mount", ACTIVE);
        assertThat(obstacles(frozenService()).get(SID)).contains("data.mount cannot be paused");
    }
}

package org.quorate.ha.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.StatusVersion;
import org.quorate.ha.lease.GuardStatus.Phase;

/** What a guard without a lease does after it has paused a unit and killed a VM. */
class LastingContainmentTest implements Guard.Host {
    private static final long NOW = 1_000_000;
    private static final WatchdogTimeouts DEVICE = new WatchdogTimeouts(1, 10, 10);
    private static final GuardedService UNIT = new GuardedService("systemd:a.service", 1, OnIsolation.FREEZE, 0, true);
    private static final GuardedService VM = new GuardedService("vm:100", 1, OnIsolation.KILL, 0, true);

    private final List<String> orders = new ArrayList<>();
    private final List<String> reports = new ArrayList<>();
    private final Guard guard = new Guard(this, DEVICE, 7, NOW);

    @BeforeEach
    void loseTheLease() {
        guard.inherit(
                new GuardHandover(
                        Phase.RUNNING,
                        List.of(UNIT, VM),
                        0,
                        0,
                        DEVICE,
                        0,
                        StatusVersion.NONE,
                        Optional.empty(),
                        new TreeMap<>()),
                NOW);
        assertThat(guard.blockedServices()).contains(VM.sid());
        guard.workDone(Set.of(UNIT.sid()));
        orders.clear();
    }

    private void comeBack(String... sids) {
        guard.containAgain(new ContainedServices.Violation(Set.of(sids), "it is back"), NOW);
    }

    @Test
    void theDeviceIsNotFedUntilWhatHasComeBackIsKilled() {
        comeBack(UNIT.sid());
        assertThat(orders).containsExactly("contain [KILL, KILL]");
        assertThat(guard.dueFeed(NOW)).isEmpty();
        guard.workDone(Set.of());
        assertThat(guard.dueFeed(NOW)).isPresent();
    }

    @Test
    void onlyTheSecondReturnOfAServiceResetsTheNode() {
        comeBack(VM.sid());
        guard.workDone(Set.of(UNIT.sid()));
        comeBack();
        guard.workDone(Set.of(UNIT.sid()));
        comeBack(VM.sid());
        assertThat(orders)
                .containsExactly("contain [FREEZE, KILL]", "contain [FREEZE, KILL]", "contain [FREEZE, RESET]");
        assertThat(reports.getLast()).contains("it is back", "the node is reset");
    }

    @Test
    void theEndOfAnEarlierKillDoesNotVerifyTheNewContainment() {
        assertThat(guard.handle(new GuardRequest.Discard(), NOW).isAccepted()).isFalse();
        assertThat(guard.contained()).contains(new ContainedServices(List.of(VM), Set.of()));
        comeBack(VM.sid());
        guard.workDone(Set.of());
        assertThat(guard.dueFeed(NOW)).isEmpty();
        guard.workDone(Set.of());
        assertThat(guard.contained().orElseThrow().services()).hasSize(2);
    }

    @Test
    void aSuccessorGoesOnWatchingTheKilledServices() {
        Guard successor = new Guard(this, DEVICE, 9, NOW);
        successor.inherit(
                LeaseCodec.handover(LeaseCodec.encode(guard.handOver(NOW).orElseThrow()))
                        .orElseThrow(),
                NOW);
        assertThat(successor.contained()).contains(new ContainedServices(List.of(UNIT, VM), Set.of(UNIT.sid())));
    }

    @Test
    void servicesMayRunOnceTheContainmentHasEnded() {
        assertThat(guard.handle(new GuardRequest.Release(List.of(UNIT, VM)), NOW)
                        .isAccepted())
                .isTrue();
        comeBack(VM.sid());
        assertThat(orders).containsExactly("resume");
        assertThat(guard.blockedServices()).isEmpty();
    }

    @Override
    public void send(int node, Heartbeat heartbeat) {
        throw new AssertionError("the guard has no peers");
    }

    @Override
    public void contain(List<GuardedService> services) {
        orders.add(
                "contain " + services.stream().map(GuardedService::onIsolation).toList());
    }

    @Override
    public void kill(List<GuardedService> services) {
        orders.add("kill");
    }

    @Override
    public void resume(List<GuardedService> services) {
        orders.add("resume");
    }

    @Override
    public void report(Guard.Event event, String text) {
        reports.add(text);
    }
}

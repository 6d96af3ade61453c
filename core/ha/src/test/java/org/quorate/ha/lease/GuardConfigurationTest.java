package org.quorate.ha.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.ha.StatusVersion;

/** What a guard that has services does with a new configuration. The simulations never change the nodes of a cluster. */
class GuardConfigurationTest implements Guard.Host {
    private static final long PROCESS = 7;
    private static final long NOW = 1000;

    private final List<Heartbeat> sent = new ArrayList<>();
    private final Guard guard = new Guard(this, WatchdogTimeouts.NONE, PROCESS, 0);
    private long peerMillis;

    private static Roster roster(int size) {
        return new Roster(
                IntStream.rangeClosed(1, size)
                        .mapToObj(id -> new Roster.Member(id, "n" + id, 1, List.of()))
                        .toList(),
                0,
                0);
    }

    private GuardStatus configure(int size, boolean grants, List<Integer> refused) {
        return guard.handle(
                new GuardRequest.Configure(new GuardConfig(1, roster(size), 20, 5413, "key", grants, refused), false),
                NOW);
    }

    private boolean isGranted(int node) {
        Heartbeat.Stamp stamp = new Heartbeat.Stamp(node, ++peerMillis);
        guard.receive(
                new Heartbeat.Request(
                        node, stamp, peerMillis + 17_000, true, new Heartbeat.Stamp(PROCESS, NOW), StatusVersion.NONE),
                NOW);
        return ((Heartbeat.Reply) sent.getLast()).granted() > 0;
    }

    @BeforeEach
    void runServicesOnOneOfTwoNodes() {
        assertThat(configure(2, true, List.of()).isAccepted()).isTrue();
        assertThat(guard.handle(new GuardRequest.Run(List.of(), NOW), NOW).isAccepted())
                .isTrue();
        assertThat(isGranted(2)).isTrue();
    }

    @Test
    void otherVotesAreRefusedButTheEndOfTheGrantsIsNot() {
        GuardStatus status = configure(3, false, List.of());
        assertThat(status.isAccepted()).isFalse();
        assertThat(status.votes()).isEqualTo("1=1,2=1");
        assertThat(isGranted(2)).isFalse();
    }

    @Test
    void aSingleNodeCanBeRefused() {
        assertThat(configure(2, true, List.of(2)).isAccepted()).isTrue();
        assertThat(isGranted(2)).isFalse();
    }

    @Test
    void aNodeWhoseNameDoesNotResolveKeepsItsAddresses() {
        Roster known = new Roster(List.of(new Roster.Member(2, "n2", 1, List.of("192.0.2.2"))), 0, 0);
        assertThat(roster(2).withAddressesOf(known).members())
                .extracting(Roster.Member::addresses)
                .containsExactly(List.of(), List.of("192.0.2.2"));
    }

    @Override
    public void send(int node, Heartbeat heartbeat) {
        sent.add(heartbeat);
    }

    @Override
    public void contain(List<GuardedService> services) {
        throw new AssertionError("the node is a blocking set");
    }

    @Override
    public void kill(List<GuardedService> services) {
        throw new AssertionError("nothing is paused");
    }

    @Override
    public void resume(List<GuardedService> services) {
        throw new AssertionError("nothing is paused");
    }

    @Override
    public void report(Guard.Event event, String text) {
        throw new AssertionError(text);
    }
}

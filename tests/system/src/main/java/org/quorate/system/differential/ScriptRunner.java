package org.quorate.system.differential;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.quorate.simulation.scenario.ScenarioAction;
import org.quorate.system.differential.checker.ClientName;
import org.quorate.system.differential.checker.RunHistory;

/**
 * Runs a script on a {@link ScriptEnvironment}. Each phase begins with its actions, under traffic if the script's traffic is heavy.
 * Then the phase settles: no client sees a change of the ring or its group for a while, which is judged from the
 * clients alone. Next, the clients that are not in the group join it one by one, all clients send, and each queries its
 * votes. Every run of a script therefore reaches the same checkpoints, however long it takes.
 */
final class ScriptRunner {
    /** A phase has settled after this time without events, provided that its minimum duration is over. */
    private static final long SETTLED_MILLIS = 1_500;

    /** The time to wait after all messages have arrived, so that duplicate or misdirected messages show up. */
    private static final long QUIET_MILLIS = 500;

    private static final long MESSAGES_MILLIS = 20_000;

    private static final long LIMIT_MILLIS = 90_000;
    private static final int FIRST_CLIENT = 1;

    private final PhasedScenario phasedScenario;
    private final ScriptEnvironment scriptEnvironment;
    private final List<ObservingClient> clients = new ArrayList<>();
    private final Map<Integer, Integer> lives = new HashMap<>();
    private final Set<ClientName> withdrawn = new HashSet<>();

    private ScriptRunner(PhasedScenario phasedScenario, ScriptEnvironment environment) {
        this.phasedScenario = phasedScenario;
        this.scriptEnvironment = environment;
    }

    /** Runs the script and closes the stage. */
    static RunHistory perform(PhasedScenario phasedScenario, ScriptEnvironment environment) {
        try (environment) {
            ScriptRunner scriptRunner = new ScriptRunner(phasedScenario, environment);
            for (int phase = 0; phase < phasedScenario.phases().size(); phase++) {
                scriptRunner.perform(phase);
            }
            return new RunHistory(
                    environment.name(),
                    environment.corosyncNodes(),
                    phasedScenario.rules(),
                    phasedScenario.steps(),
                    scriptRunner.clients.stream().map(ObservingClient::history).toList());
        }
    }

    private void perform(int number) {
        PhasedScenario.Phase phase = phasedScenario.phases().get(number);
        living().forEach(client -> client.phase(number));
        awaitThat(
                "each client to begin phase " + number,
                () -> living().stream().allMatch(client -> client.hasBegun(number)));
        if (number == 0) {
            scriptEnvironment.startAll();
        } else {
            present().stream()
                    .filter(ObservingClient::isInGroup)
                    .forEach(client -> client.send(
                            MessageBatch.turbulent(phasedScenario.setup().traffic(), client.name(), number)));
            // This lets the traffic get under way before the actions.
            boolean ignored = scriptEnvironment.await(100, () -> false);
        }
        phase.actions().forEach(action -> take(action, number));
        endClientsOfDeadNodes();
        openFirstClients(number);
        long end = scriptEnvironment.nowMillis() + phase.leastMillis();
        boolean timeIsOver = scriptEnvironment.await(phase.leastMillis(), () -> scriptEnvironment.nowMillis() >= end);
        require(timeIsOver, "the time of phase " + number + " to pass");
        awaitSilence(SETTLED_MILLIS);
        joinFirstClients();
        present().stream()
                .filter(ObservingClient::isInGroup)
                .forEach(client ->
                        client.send(MessageBatch.calm(phasedScenario.setup().traffic(), client.name(), number)));
        awaitCalmMessages(number);
        awaitSilence(QUIET_MILLIS);
        present().forEach(ObservingClient::queryVotes);
        awaitThat(
                "each node to report its votes", () -> present().stream().allMatch(ObservingClient::hasReportedVotes));
    }

    private List<ObservingClient> living() {
        return clients.stream().filter(client -> !client.hasEnded()).toList();
    }

    /** Returns the clients whose node is responsive. */
    private List<ObservingClient> present() {
        return living().stream()
                .filter(client -> scriptEnvironment.isAwake(client.name().node()))
                .toList();
    }

    private void take(ScenarioAction action, int phase) {
        if (action instanceof ScenarioAction.ClientAction(int nodeId, int number, ScenarioAction.ClientVerb verb)) {
            switch (verb) {
                case JOINS -> {
                    ObservingClient client = living().stream()
                            .filter(each ->
                                    each.name().node() == nodeId && each.name().client() == number)
                            .findFirst()
                            .orElseGet(() -> open(nodeId, number, phase));
                    withdrawn.remove(client.name());
                    client.join();
                }
                case LEAVES ->
                    named(nodeId, number).forEach(client -> {
                        withdrawn.add(client.name());
                        client.leave();
                    });
                case DIES -> named(nodeId, number).forEach(ObservingClient::die);
            }
        } else {
            scriptEnvironment.apply(action);
        }
    }

    private List<ObservingClient> named(int node, int number) {
        return present().stream()
                .filter(client -> client.name().node() == node && client.name().client() == number)
                .toList();
    }

    private void endClientsOfDeadNodes() {
        living().stream()
                .filter(client -> !scriptEnvironment.isRunning(client.name().node()))
                .forEach(ObservingClient::endWithNode);
    }

    private void openFirstClients(int phase) {
        for (int node = 1; node <= phasedScenario.setup().nodes(); node++) {
            int current = node;
            boolean isThere = living().stream()
                    .anyMatch(client ->
                            client.name().node() == current && client.name().client() == FIRST_CLIENT);
            if (scriptEnvironment.isAwake(node) && !isThere) {
                ObservingClient ignored = open(node, FIRST_CLIENT, phase);
            }
        }
    }

    private ObservingClient open(int node, int number, int phase) {
        int life = lives.merge(node * 100 + number, 1, Integer::sum);
        ObservingClient client = scriptEnvironment.open(new ClientName(node, number, life));
        clients.add(client);
        client.phase(phase);
        return client;
    }

    /** Joins the clients one at a time, so that the order is the same in every run. */
    private void joinFirstClients() {
        for (ObservingClient client : present()) {
            if (client.name().client() == FIRST_CLIENT && !client.isInGroup() && !withdrawn.contains(client.name())) {
                client.join();
                awaitThat("client " + client.name() + " to be in the group", client::isInGroup);
            }
        }
        awaitSilence(QUIET_MILLIS);
    }

    /**
     * Waits until each client has what the members of its group sent. The wait is limited, and the checker reports a
     * message that never arrives.
     */
    private void awaitCalmMessages(int phase) {
        boolean ignored = scriptEnvironment.await(
                MESSAGES_MILLIS,
                () -> present().stream().allMatch(ObservingClient::hasSentAll)
                        && present().stream().allMatch(client -> hasCalmMessages(client, phase)));
    }

    private boolean hasCalmMessages(ObservingClient client, int phase) {
        return present().stream().filter(client::sees).allMatch(sender -> {
            String prefix = MessageBatch.calm(phasedScenario.setup().traffic(), sender.name(), phase)
                    .prefix();
            return !client.isInGroup() || client.delivered(prefix) >= sender.sent(prefix);
        });
    }

    private void awaitSilence(long millis) {
        awaitThat(
                "silence for " + millis + " ms",
                () -> present().stream().allMatch(ObservingClient::hasSentAll)
                        && living().stream()
                                .allMatch(client -> scriptEnvironment.nowMillis() - client.lastMillis() >= millis));
    }

    private void awaitThat(String what, BooleanSupplier condition) {
        require(scriptEnvironment.await(LIMIT_MILLIS, condition), what);
    }

    private void require(boolean isSo, String what) {
        if (!isSo) {
            throw new AssertionError(scriptEnvironment.name() + ", script " + phasedScenario.name() + ": waited "
                    + LIMIT_MILLIS + " ms for " + what + "\n" + scriptEnvironment.describe());
        }
    }
}

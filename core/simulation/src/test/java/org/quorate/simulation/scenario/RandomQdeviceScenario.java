package org.quorate.simulation.scenario;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.base.RandomSource;
import org.quorate.simulation.device.ProcessLifecycleAction;

/**
 * Generates a random cluster with a QDevice, and faults that keep it partitioned for a long time, because only then
 * does the QDevice matter.
 */
public final class RandomQdeviceScenario {
    private static final long MS = 1_000_000;
    private static final int FAULTS = 16;

    private final RandomSource random;
    private final int nodes;
    private final int servers;
    private final List<ScenarioStep> steps = new ArrayList<>();
    private long atMillis = 8_000;

    private RandomQdeviceScenario(long seed) {
        random = RandomSource.seeded(seed);
        nodes = oneOf(List.of(2, 2, 2, 3, 4, 4));
        servers = oneOf(List.of(1, 1, 2));
    }

    /** Generates the scenario of a seed. It uses only options that guarantee a single quorate partition. */
    public static Scenario of(long seed) {
        RandomQdeviceScenario drawn = new RandomQdeviceScenario(seed);
        ScenarioSetup setup = RandomClusterScenario.withDetectionOfSeed(drawn.setup());
        for (int fault = 0; fault < FAULTS; fault++) {
            drawn.addFault();
            drawn.atMillis += drawn.span();
        }
        long endNanos =
                drawn.steps.stream().mapToLong(ScenarioStep::atNanos).max().orElseThrow() + 10_000 * MS;
        drawn.steps.add(new ScenarioStep(endNanos, new ScenarioAction.Repair()));
        drawn.steps.sort(Comparator.comparingLong(ScenarioStep::atNanos));
        return new Scenario(setup, drawn.steps, endNanos);
    }

    private ScenarioSetup setup() {
        String algorithm = oneOf(List.of("ffsplit", "ffsplit", "lms", nodes == 2 ? "2nodelms" : "lms"));
        List<String> lines = new ArrayList<>(List.of(
                "model: net",
                "timeout: " + oneOf(List.of(1250, 2000, 4000)),
                "sync_timeout: " + oneOf(List.of(3000, 30_000)),
                "votes: " + (algorithm.equals("lms") ? nodes - 1 : 1),
                "net.host: first",
                "net.algorithm: " + algorithm,
                "net.tie_breaker: " + oneOf(List.of("lowest", "highest", "2")),
                "net.keep_active_partition_tie_breaker: " + oneOf(List.of("on", "off")),
                "heuristics.mode: " + oneOf(List.of("off", "on", "sync")),
                "heuristics.exec_test: /bin/true"));
        if (servers == 2) {
            lines.add("net.second_host: second");
        }
        ScenarioSetup setup = ScenarioSetup.DEFAULT
                .withNodes(nodes)
                .withTotem("token: 1000")
                .withTraffic(TrafficProfile.NONE)
                .withSeed(random.nextLong());
        for (String line : lines) {
            setup = setup.withQuorum("device." + line);
        }
        return algorithm.equals("ffsplit") && random.nextInt(6) == 0 ? setup.withQuorum("wait_for_all: 1") : setup;
    }

    private void addFault() {
        int node = 1 + random.nextInt(nodes);
        int server = 1 + random.nextInt(servers);
        ProcessLifecycleAction fate = oneOf(
                List.of(ProcessLifecycleAction.KILLED, ProcessLifecycleAction.LOST, ProcessLifecycleAction.PAUSED));
        ProcessLifecycleAction cure =
                fate == ProcessLifecycleAction.PAUSED ? ProcessLifecycleAction.RESUMED : ProcessLifecycleAction.STARTED;
        switch (random.nextInt(16)) {
            case 0, 1 -> add(new ScenarioAction.Heal());
            case 2, 3 ->
                add(
                        new QdeviceScenarioActions.DeviceProcessAction(node, fate),
                        new QdeviceScenarioActions.DeviceProcessAction(node, cure));
            case 4, 5 ->
                add(
                        new QdeviceScenarioActions.ServerProcessAction(server, fate),
                        new QdeviceScenarioActions.ServerProcessAction(server, cure));
            case 6, 7 ->
                add(
                        new QdeviceScenarioActions.CutOff(server, groups().getFirst()),
                        new QdeviceScenarioActions.CutOff(server, List.of()));
            case 8 ->
                add(
                        new QdeviceScenarioActions.ServerTimingAction(server, random.nextInt(2) == 0, span() * MS),
                        new QdeviceScenarioActions.ServerTimingAction(server, false, 0));
            case 9 ->
                add(
                        new QdeviceScenarioActions.HeuristicsAction(node, false),
                        new QdeviceScenarioActions.HeuristicsAction(node, true));
            case 10 ->
                add(
                        new ScenarioAction.NodeAction(
                                oneOf(List.of(
                                        ScenarioAction.NodeVerb.KILL,
                                        ScenarioAction.NodeVerb.CRASH,
                                        ScenarioAction.NodeVerb.LEAVE)),
                                node),
                        new ScenarioAction.NodeAction(ScenarioAction.NodeVerb.START, node));
            case 11 ->
                add(
                        new ScenarioAction.NodeAction(ScenarioAction.NodeVerb.PAUSE, node),
                        new ScenarioAction.NodeAction(ScenarioAction.NodeVerb.RESUME, node));
            case 12 -> add(new ScenarioAction.ClockDrift(node, random.nextInt(40_001) - 20_000));
            default -> add(RandomScenario.oneWayNowAndThen(new ScenarioAction.Partition(groups()), atMillis));
        }
    }

    private void add(ScenarioAction fault) {
        steps.add(new ScenarioStep(atMillis * MS, fault));
    }

    private void add(ScenarioAction fault, ScenarioAction cure) {
        add(fault);
        steps.add(new ScenarioStep((atMillis + 3L * span()) * MS, cure));
    }

    /** Splits the nodes randomly into two or more groups. */
    private List<List<Integer>> groups() {
        List<Integer> left = IntStream.rangeClosed(1, nodes).boxed().collect(Collectors.toCollection(ArrayList::new));
        List<List<Integer>> groups = new ArrayList<>();
        while (!left.isEmpty()) {
            int size = Math.min(left.size(), oneOf(List.of(1, nodes / 2, nodes / 2, nodes - 1)));
            groups.add(IntStream.range(0, size)
                    .mapToObj(_ -> left.remove(/* index */ random.nextInt(left.size())))
                    .sorted()
                    .toList());
        }
        return groups;
    }

    /** Returns a random duration in ms, on the scale of a message's transit time, a timeout or a handover. */
    private int span() {
        return 1 + random.nextInt(oneOf(List.of(200, 3_000, 6_000, 12_000)));
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}

package org.quorate.simulation.scenario;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.base.RandomSource;
import org.quorate.simulation.device.ProcessFate;

/**
 * Generates a random cluster with a QDevice, and faults that keep it partitioned for a long time, because only then
 * does the QDevice matter.
 */
public final class RandomDeviceScenario {
    private static final long MS = 1_000_000;
    private static final int FAULTS = 16;

    private final RandomSource random;
    private final int nodes;
    private final int servers;
    private final List<Step> steps = new ArrayList<>();
    private long atMillis = 8_000;

    private RandomDeviceScenario(long seed) {
        random = RandomSource.seeded(seed);
        nodes = oneOf(List.of(2, 2, 2, 3, 4, 4));
        servers = oneOf(List.of(1, 1, 2));
    }

    /** Generates the scenario of a seed. It uses only options that guarantee a single quorate partition. */
    public static Scenario of(long seed) {
        RandomDeviceScenario drawn = new RandomDeviceScenario(seed);
        Setup setup = RandomScenario.withDetectionOfSeed(drawn.setup());
        for (int fault = 0; fault < FAULTS; fault++) {
            drawn.addFault();
            drawn.atMillis += drawn.span();
        }
        long endNanos = drawn.steps.stream().mapToLong(Step::atNanos).max().orElseThrow() + 10_000 * MS;
        drawn.steps.add(new Step(endNanos, new Action.Repair()));
        drawn.steps.sort(Comparator.comparingLong(Step::atNanos));
        return new Scenario(setup, drawn.steps, endNanos);
    }

    private Setup setup() {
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
        Setup setup = Setup.DEFAULT
                .withNodes(nodes)
                .withTotem("token: 1000")
                .withTraffic(Traffic.NONE)
                .withSeed(random.nextLong());
        for (String line : lines) {
            setup = setup.withQuorum("device." + line);
        }
        return algorithm.equals("ffsplit") && random.nextInt(6) == 0 ? setup.withQuorum("wait_for_all: 1") : setup;
    }

    private void addFault() {
        int node = 1 + random.nextInt(nodes);
        int server = 1 + random.nextInt(servers);
        ProcessFate fate = oneOf(List.of(ProcessFate.KILLED, ProcessFate.LOST, ProcessFate.PAUSED));
        ProcessFate cure = fate == ProcessFate.PAUSED ? ProcessFate.RESUMED : ProcessFate.STARTED;
        switch (random.nextInt(16)) {
            case 0, 1 -> add(new Action.Heal());
            case 2, 3 -> add(new DeviceActions.OfDevice(node, fate), new DeviceActions.OfDevice(node, cure));
            case 4, 5 -> add(new DeviceActions.OfServer(server, fate), new DeviceActions.OfServer(server, cure));
            case 6, 7 ->
                add(new DeviceActions.CutOff(server, groups().getFirst()), new DeviceActions.CutOff(server, List.of()));
            case 8 ->
                add(
                        new DeviceActions.OfTime(server, random.nextInt(2) == 0, span() * MS),
                        new DeviceActions.OfTime(server, false, 0));
            case 9 -> add(new DeviceActions.OfHeuristics(node, false), new DeviceActions.OfHeuristics(node, true));
            case 10 ->
                add(
                        new Action.OfNode(
                                oneOf(List.of(Action.NodeVerb.KILL, Action.NodeVerb.CRASH, Action.NodeVerb.LEAVE)),
                                node),
                        new Action.OfNode(Action.NodeVerb.START, node));
            case 11 ->
                add(new Action.OfNode(Action.NodeVerb.PAUSE, node), new Action.OfNode(Action.NodeVerb.RESUME, node));
            case 12 -> add(new Action.ClockDrift(node, random.nextInt(40_001) - 20_000));
            default -> add(RandomScenario.oneWayNowAndThen(new Action.Partition(groups()), atMillis));
        }
    }

    private void add(Action fault) {
        steps.add(new Step(atMillis * MS, fault));
    }

    private void add(Action fault, Action cure) {
        add(fault);
        steps.add(new Step((atMillis + 3L * span()) * MS, cure));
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

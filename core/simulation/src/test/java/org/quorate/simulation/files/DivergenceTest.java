package org.quorate.simulation.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.message.PmxcfsMessage;
import org.quorate.clusterfs.message.TreeOperationCodec;
import org.quorate.clusterfs.replication.SyncMode;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreeIndex;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.simulation.SimulatedCluster;
import org.quorate.simulation.SimulatedNode;
import org.quorate.simulation.SimulationObserver;
import org.quorate.simulation.scenario.ScenarioParser;
import org.quorate.simulation.scenario.ScenarioSyntaxException;

/**
 * Lets the members of a mixed group apply a change differently. In a layout such as {@code rqq}, {@code r} is Proxmox's pmxcfs and
 * {@code q} Quorate's, with the lowest node first.
 */
@SuppressWarnings("NullAway.Init") // The fields are set in start.
class DivergenceTest {
    private static final TreePath DEAD = TreePath.of("nodes/dead/qemu-server");
    private static final TreePath ALIVE = TreePath.of("nodes/n1/qemu-server");

    private final List<String> lines = new ArrayList<>();
    private SimulatedCluster cluster;
    private FileSystemSimulation files;
    private String layout;

    /** Returns what a node applies in place of a delivered change. */
    private BiFunction<Integer, Operation, Operation> quirk = (_, operation) -> operation;

    @ParameterizedTest
    @CsvSource({"rqq,1", "rqq,2", "rqq,3", "qrr,1", "qrr,2", "qqr,1", "qqr,3", "rrq,3", "qr,2", "rq,1"})
    void aMemberThatWritesOtherBytesIsFoundUnderSteadyWrites(String kinds, int odd) throws ScenarioSyntaxException {
        start(kinds);
        change(1, new Operation.Create(TreePath.of("odd")), new Operation.Create(TreePath.of("steady")));
        quirk = (node, operation) ->
                node == odd && operation.path().equals(TreePath.of("odd")) ? write("odd", "other") : operation;
        // The change follows a comparison at once, so that it waits longest.
        lines.clear();
        assertThat(cluster.runUntil(() -> count("verification successful") > 0, 10_000))
                .isTrue();

        change(1, write("odd", "usual"));
        for (int i = 0; i < 19 && count("wrong checksum") == 0; i++) {
            process(2).request(List.of(write("steady", "round " + i)), _ -> {});
            cluster.runFor(500);
        }

        assertThat(count("wrong checksum")).isPositive();
        assertAgreement();
        assertThat(count("have diverged")).isPositive();
    }

    @ParameterizedTest
    @CsvSource({"rqq,1", "rqq,2", "rqq,3", "qrr,1", "qrr,2", "qqr,3", "rrq,3"})
    void aMemberThatRefusesAChangeIsFoundAndTheFileSurvives(String kinds, int odd) throws ScenarioSyntaxException {
        start(kinds);
        quirk = (node, operation) -> node == odd ? new Operation.Create(TreePath.of("no/such")) : operation;

        process(odd % 3 + 1).request(List.of(new Operation.Create(TreePath.of("guest"))), _ -> {});

        long limit = kinds.charAt(odd - 1) == 'r' ? 10_000 : 2_500;
        assertThat(cluster.runUntil(() -> count("wrong checksum") > 0, limit)).isTrue();
        assertAgreement();
        assertThat(process(odd).tree().find(TreePath.of("guest"))).isNotNull();
        assertThat(count("have diverged")).isPositive();
    }

    @ParameterizedTest
    @CsvSource({"rqq,false", "qrr,false", "rqq,true", "qrr,true", "qqr,true"})
    void aRefusedMoveOfADirectoryLosesNoGuest(String kinds, boolean isOld) throws ScenarioSyntaxException {
        start(kinds);
        int r = kinds.indexOf('r') + 1;
        int q = kinds.indexOf('q') + 1;
        for (String directory : List.of("nodes", "nodes/dead", "nodes/n1", DEAD.toString(), ALIVE.toString())) {
            change(r, new Operation.MakeDirectory(TreePath.of(directory)));
        }
        change(r, new Operation.Create(TreePath.of(DEAD + "/100.conf")));
        // Quorate's own admission would not send the rename, so another change carries it.
        quirk = (node, _) -> {
            if (isOld && layout.charAt(node - 1) == 'r') {
                removeWithoutVersion(process(node).tree(), ALIVE);
            }
            return new Operation.Rename(DEAD, ALIVE);
        };
        lines.clear();
        process(r).request(List.of(new Operation.Delete(DEAD)), _ -> {});
        cluster.runFor(1000);
        quirk = (_, operation) -> operation;
        assertThat(count("starting data syncronisation"))
                .as("an exchange at once")
                .isPositive();
        assertAgreement();

        if (process(r).tree().find(ALIVE) == null) {
            change(r, new Operation.MakeDirectory(ALIVE));
        }
        change(r, new Operation.Rename(TreePath.of(DEAD + "/100.conf"), TreePath.of(ALIVE + "/100.conf")));
        change(r, new Operation.Create(TreePath.of(ALIVE + "/101.conf")), write(ALIVE + "/101.conf", "new"));
        change(q, write(ALIVE + "/100.conf", "edited"));
        files.machine(3).restart(kinds.charAt(2) == 'q');

        assertAgreement();
        assertThat(process(q).tree().guests().guests())
                .extracting(guest -> guest.vmid() + " " + guest.node() + " "
                        + new String(process(q).tree().configurationOf(guest), UTF_8))
                .containsExactly("100 n1 edited", "101 n1 new");
        assertThat(count("have diverged") > 0).isEqualTo(isOld);
    }

    /** Nothing is written while a ring breaks, because that can make members of a mixed group diverge for real. */
    @ParameterizedTest
    @MethodSource("seeds")
    void partitionsAndRestartsShowNoDivergence(int seed) throws ScenarioSyntaxException {
        Random random = new Random(seed);
        start(List.of("rqq", "qrr", "qrqrr", "rqrqq", "rrqq").get(seed % 5));
        for (int step = 0; step < 20; step++) {
            int node = 1 + random.nextInt(layout.length());
            switch (random.nextInt(4)) {
                case 0 -> cluster.heal();
                case 1 -> files.machine(node).restart(layout.charAt(node - 1) == 'q');
                default ->
                    cluster.partition(List.copyOf(nodes().boxed()
                            .collect(Collectors.groupingBy(_ -> random.nextInt(2)))
                            .values()));
            }
            cluster.runFor(12_000);
            for (int change = random.nextInt(4); change > 0; change--) {
                String name = "file" + random.nextInt(8);
                process(1 + random.nextInt(layout.length()))
                        .request(
                                List.of(new Operation.Create(TreePath.of(name)), write(name, "step " + step)), _ -> {});
                cluster.runFor(500 + random.nextInt(2000));
            }
        }
        cluster.heal();
        cluster.runFor(10_000);

        assertAgreement();
        assertThat(count("verification successful")).isPositive();
        assertThat(lines.stream().filter(line -> line.matches(".*(diverged|wrong checksum|are saved in).*")))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachMemberThatLosesItsContentUnderSteadyWritesKeepsACopy(int seed) throws ScenarioSyntaxException {
        Random random = new Random(seed);
        start(List.of("rqq", "qrr", "qrqrr", "rqrqq", "rrqq", "qqr", "rq").get(seed % 7));
        TreePath path = TreePath.of("odd");
        change(1, new Operation.Create(path), new Operation.Create(TreePath.of("steady")));
        List<Operation> kinds =
                List.of(write("odd", "usual"), write("odd", "other"), new Operation.Delete(path), write("no/such", ""));
        List<Operation> applied = nodes().mapToObj(_ -> kinds.get(random.nextInt(3) == 0 ? random.nextInt(4) : 0))
                .toList();
        quirk = (node, operation) -> operation.path().equals(path) ? applied.get(node - 1) : operation;
        cluster.runFor(random.nextInt(10_000));

        process(1).request(List.of(kinds.getFirst()), _ -> {});
        for (int i = 0; i < 100; i++) {
            cluster.runFor(random.nextInt(400));
            process(1 + random.nextInt(layout.length())).request(List.of(write("steady", "round " + i)), _ -> {});
        }

        cluster.runFor(10_000);
        assertAgreement();
        assertThat(count("have diverged") > 0)
                .isEqualTo(applied.stream().distinct().count() > 1);
        Entry file = process(1).tree().find(path);
        Operation winner = kinds.get(file == null ? 2 : file.size() == 0 ? 3 : file.content()[0] == 'u' ? 0 : 1);
        nodes().filter(node ->
                        layout.charAt(node - 1) == 'q' && !applied.get(node - 1).equals(winner))
                .forEach(node -> assertThat(lines)
                        .anyMatch(line -> line.startsWith(node + " this node has changes that the cluster lacks")));
    }

    static IntStream seeds() {
        return IntStream.range(0, 10);
    }

    /** A member of Proxmox logs one line for each comparison. */
    @ParameterizedTest
    @CsvSource({"nodes/n1/lrm_status, 4, 5", "storage.cfg, 80, 100"})
    void tenMinutesOfWritesCauseFewComparisons(String path, int least, int most) throws ScenarioSyntaxException {
        start("rqq");
        change(
                1,
                new Operation.MakeDirectory(TreePath.of("nodes")),
                new Operation.MakeDirectory(TreePath.of("nodes/n1")));
        change(1, new Operation.Create(TreePath.of(path)));
        cluster.runFor(10_000);
        lines.clear();

        for (int second = 0; second < 600; second++) {
            process(second % 3 + 1).request(List.of(write(path, "round " + second)), _ -> {});
            cluster.runFor(1000);
        }

        assertThat(lines.stream().filter(line -> line.startsWith("1 ")))
                .hasSizeBetween(least, most)
                .containsOnly("1 data verification successful");
    }

    @ParameterizedTest
    @ValueSource(strings = {"qqq", "rrr"})
    void aGroupThatIsNotMixedComparesNoMoreThanBefore(String kinds) throws ScenarioSyntaxException {
        start(kinds);
        change(1, new Operation.Create(TreePath.of("a")));
        process(1).request(List.of(new Operation.Create(TreePath.of("a"))), _ -> {});
        cluster.runFor(30_000);

        assertThat(count("verification")).isZero();
    }

    private void start(String kinds) throws ScenarioSyntaxException {
        layout = kinds;
        SimulationObserver observer = (SimulationObserver) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {SimulationObserver.class}, (_, method, arguments) -> {
                    if (method.getName().equals("onMessage")) {
                        int offset = (int) arguments[5];
                        byte[] message = withQuirk(
                                ((SimulatedNode) arguments[0]).nodeId(),
                                Arrays.copyOfRange((byte[]) arguments[4], offset, offset + (int) arguments[6]));
                        System.arraycopy(new Object[] {message, 0, message.length}, 0, arguments, 4, 3);
                    }
                    return method.invoke(files, arguments);
                });
        cluster = ScenarioParser.parse("nodes " + kinds.length() + "\nduration 1s")
                .setup()
                .plan()
                .build(1, observer);
        files = new FileSystemSimulation(
                cluster, 0, false, (int node, Level _, String text) -> lines.add(node + " " + text));
        cluster.startAll();
        cluster.runFor(5000);
        nodes().forEach(node -> files.machine(node).restart(kinds.charAt(node - 1) == 'q'));
        assertAgreement();
        cluster.runFor(15_000);
        lines.clear();
    }

    private byte[] withQuirk(int node, byte[] bytes) {
        if (!(PmxcfsMessage.decode(bytes).orThrow() instanceof PmxcfsMessage.Normal message)) {
            return bytes;
        }
        Operation applied = quirk.apply(
                node,
                TreeOperationCodec.decode(message.subtype(), message.body()).orThrow());
        return new PmxcfsMessage.Normal(
                        TreeOperationCodec.subtype(applied),
                        1,
                        message.time(),
                        message.count(),
                        TreeOperationCodec.encode(applied))
                .encode();
    }

    /** Does what pmxcfs up to 9.1.6 does to the target of a refused rename. */
    private static void removeWithoutVersion(Tree tree, TreePath path) {
        Entry target = requireNonNull(tree.find(path));
        byte[] all = tree.index().encode();
        int at = 32 + 40 * tree.entries().indexOf(target);
        List<Entry> rest =
                tree.entries().stream().filter(entry -> !entry.equals(target)).toList();
        ByteBuffer without = ByteBuffer.allocate(all.length - 40).order(ByteOrder.LITTLE_ENDIAN);
        without.put(all, 0, at).put(all, at + 40, all.length - at - 40);
        without.putLong(8, rest.getLast().inode()).putInt(24, rest.size()).putInt(28, all.length - 40);
        assertThat(tree.commitUpdates(tree.index(), TreeIndex.decode(without.array()), List.of(), 0))
                .isTrue();
    }

    private static Operation write(String path, String text) {
        return new Operation.Write(TreePath.of(path), 0, text.getBytes(UTF_8), true);
    }

    private void change(int node, Operation... operations) {
        List<Result> results = new ArrayList<>();
        process(node).request(List.of(operations), results::add);
        assertThat(cluster.runUntil(() -> !results.isEmpty(), 10_000)).isTrue();
        assertThat(results.getFirst().errno()).isNull();
    }

    private void assertAgreement() {
        cluster.runFor(8000);
        nodes().forEach(node -> {
            assertThat(process(node).mode()).isEqualTo(SyncMode.SYNCED);
            assertThat(process(node).members()).hasSize(layout.length());
            assertThat(process(node).tree().checksum())
                    .as(() -> String.join("\n", lines))
                    .isEqualTo(process(1).tree().checksum());
        });
    }

    private IntStream nodes() {
        return IntStream.rangeClosed(1, layout.length());
    }

    private SimulatedPmxcfsProcess process(int node) {
        return requireNonNull(files.machine(node).process());
    }

    private long count(String part) {
        return lines.stream().filter(line -> line.contains(part)).count();
    }
}

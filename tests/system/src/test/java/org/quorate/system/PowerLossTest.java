package org.quorate.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.pmxcfs.backup.TreeView;
import org.quorate.pmxcfs.control.FileSystemClient;
import org.quorate.pmxcfs.store.ConflictFile;
import org.quorate.posix.file.DurableFile;
import org.quorate.system.LoopDisk.PowerCut;

/**
 * Cuts the power of three nodes while all of them write, with and without fsync. Two nodes boot first, and must have
 * every synced file and sync new ones. Whatever else a disk has kept must end up in the cluster or in a conflict copy.
 * {@code -Dinterop.powerLosses=} sets the number of rounds.
 */
@Tag("soak")
class PowerLossTest extends InteropTest {
    private static final int ROUNDS = Integer.getInteger("interop.powerLosses", 50);
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final String CONF = "totem {\n  cluster_name: soak\n  config_version: 1\n}\n";

    private record Machine(ClusterNode daemon, PmxcfsNode files) {}

    private final List<Machine> machines = new ArrayList<>();
    private final Set<String> synced = ConcurrentHashMap.newKeySet();
    private final AtomicInteger numbers = new AtomicInteger();
    private volatile boolean isPowered;
    private volatile boolean isSyncing;
    private int discardedTails;

    @Test
    void noSyncedFileIsLost() throws Exception {
        requireLoopDisk();
        List<Integer> rounds = ShardPart.of(IntStream.range(0, ROUNDS).boxed()).toList();
        try (ExecutorService threads = Executors.newCachedThreadPool();
                Cluster cluster = Cluster.of(
                        "power-loss-" + rounds.getFirst(),
                        RingSettings.quick().withoutRecording(),
                        QUORATE,
                        QUORATE,
                        QUORATE)) {
            for (ClusterNode node : cluster.nodes()) {
                LoopDisk _ = node.attachDisk();
                machines.add(new Machine(node, new PmxcfsNode(node)));
            }
            try {
                boot(machines);
                for (int round : rounds) {
                    runRound(round, threads);
                }
            } finally {
                machines.forEach(machine -> machine.files.close());
            }
        }
        note("%d power losses: none of %d synced files lost, %d discarded tails kept as copies"
                .formatted(rounds.size(), synced.size(), discardedTails));
        assertThat(discardedTails)
                .as("the rounds must include a discarded tail")
                .isPositive();
    }

    private void runRound(int round, ExecutorService threads) throws Exception {
        PowerCut variant = List.of(PowerCut.values()).get(round % 3);
        // Every 18 rounds pair each variant with each of the six orders.
        List<Machine> order = new ArrayList<>(round / 9 % 2 == 0 ? machines : machines.reversed());
        Collections.rotate(order, round / 3);
        List<Machine> first = order.subList(0, 2);
        Machine last = order.getLast();
        boolean hasLongerTail = round % 4 < 2;
        String title = "round %d (%s, node %d boots last)".formatted(round, variant, last.daemon.id());

        writeUntilKilled(new Random(round).nextInt(400), hasLongerTail, threads);
        if (hasLongerTail) {
            flushState(last);
        }
        List<Set<String>> survived = new ArrayList<>();
        for (Machine machine : machines) {
            machine.daemon.disk().cutPower(variant);
            machine.daemon.killWatcher();
            machine.daemon.kill();
            machine.daemon.disk().powerOn();
            survived.add(intactFiles(TreeView.stored(machine.files.database())));
        }

        boot(first);
        for (Machine machine : first) {
            assertHas(machine, synced, title);
            writeSynced(machine);
        }
        boot(List.of(last));
        for (int i = 0; i < machines.size(); i++) {
            assertHas(machines.get(i), synced, title);
            assertKeptOrCopied(machines.get(i), survived.get(i), title);
        }
    }

    private void boot(List<Machine> booting) {
        for (Machine machine : booting) {
            machine.daemon.start();
            machine.files.start(CONF);
        }
        booting.forEach(machine -> awaitThat(machine.files + " to be writable", machine.files::isWritable));
    }

    private void awaitThat(String what, BooleanSupplier condition) {
        await(what, LIMIT, machines.stream().map(Machine::files).toList(), condition);
    }

    private void writeUntilKilled(int extraMillis, boolean endsUnsynced, ExecutorService threads) throws Exception {
        isPowered = true;
        isSyncing = true;
        int before = synced.size();
        List<Future<?>> writers = new ArrayList<>();
        for (Machine machine : machines) {
            writers.add(threads.submit(() -> keepWriting(machine, true)));
            writers.add(threads.submit(() -> keepWriting(machine, false)));
        }
        // A writer that has failed ends the wait, so that its error is reported below.
        awaitThat(
                "files to be synced",
                () -> synced.size() >= before + 9 || writers.stream().anyMatch(Future::isDone));
        Thread.sleep(extraMillis);
        if (endsUnsynced) {
            isSyncing = false;
            Thread.sleep(300);
        }
        isPowered = false;
        // One signal stops all processes, so that none can react to the end of another.
        new ExternalCommand(Stream.concat(
                                Stream.of("kill", "-STOP"),
                                machines.stream()
                                        .flatMap(machine -> Stream.of(machine.files.pid(), machine.daemon.pid()))
                                        .map(String::valueOf))
                        .toList())
                .output();
        machines.forEach(machine -> machine.files.kill());
        for (Future<?> writer : writers) {
            writer.get();
        }
    }

    /** Returns the error with which the power cut has ended the writer. */
    private IOException keepWriting(Machine machine, boolean syncs) throws IOException, InterruptedException {
        try {
            while (true) {
                if (syncs && isSyncing) {
                    writeSynced(machine);
                } else {
                    String name = "plain-" + numbers.incrementAndGet();
                    Files.writeString(machine.files.path(name), contentOf(name));
                }
                Thread.sleep(15);
            }
        } catch (IOException e) {
            if (isPowered) {
                throw e;
            }
            return e;
        }
    }

    private void writeSynced(Machine machine) throws IOException {
        int number = numbers.incrementAndGet();
        String name = "synced-" + number;
        Path file = machine.files.path(name);
        switch (number % 3) {
            case 0 -> DurableFile.sync(Files.writeString(file, contentOf(name)));
            case 1 -> Files.writeString(file, contentOf(name), StandardOpenOption.CREATE, StandardOpenOption.SYNC);
            default -> {
                Path draft = Files.writeString(machine.files.path(name + ".tmp"), contentOf(name));
                DurableFile.syncName(Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE));
            }
        }
        synced.add(name);
    }

    /** A file has about a kilobyte, so that the unsynced part of a log spans pages that can be torn. */
    private static String contentOf(String name) {
        return (name + '\n').repeat(100);
    }

    /** Makes it as if this node's periodic sync had come just before the cut, and those of the others had not. */
    private static void flushState(Machine machine) throws IOException {
        try (Stream<Path> paths = Files.walk(machine.daemon.pmxcfsState())) {
            for (Path path : paths.toList()) {
                DurableFile.sync(path);
            }
        }
    }

    private void assertKeptOrCopied(Machine machine, Set<String> survived, String title) throws Exception {
        Set<String> discarded = lacking(machine, survived);
        discardedTails += discarded.isEmpty() ? 0 : 1;
        for (ConflictFile copy : ConflictFile.list(machine.files.database())) {
            discarded.removeAll(intactFiles(TreeView.stored(copy.path())));
            copy.delete();
        }
        assertThat(discarded)
                .as("%s: what %s discarded without a copy", title, machine.files)
                .isEmpty();
    }

    private static void assertHas(Machine machine, Set<String> names, String title) throws Exception {
        assertThat(lacking(machine, names))
                .as("%s: the synced files that %s lacks", title, machine.files)
                .isEmpty();
    }

    private static Set<String> lacking(Machine machine, Set<String> names) throws Exception {
        // A write is ordered after all earlier ones, so the node does not merely lag.
        assertThat(machine.files.isWritable())
                .as("%s is writable", machine.files)
                .isTrue();
        Set<String> lacking = new HashSet<>(names);
        lacking.removeAll(intactFiles(TreeView.of(FileSystemClient.connect(machine.files.socket()))));
        return lacking;
    }

    /** Returns the names of the files that have their whole content, and closes the view. */
    private static Set<String> intactFiles(TreeView view) throws Exception {
        try (view) {
            return Set.copyOf(view.snapshot().entries().stream()
                    .filter(entry -> !entry.isDirectory()
                            && new String(entry.content(), UTF_8)
                                    .equals(contentOf(entry.name().toString())))
                    .map(entry -> entry.name().toString())
                    .toList());
        }
    }
}

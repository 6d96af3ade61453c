package org.quorate.ha.fake;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RandomSource;
import org.quorate.ha.HaPolicy;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.RequestedState;
import org.quorate.ha.config.SectionFile;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.lease.Roster;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.LoadFigures;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ManagerStatusJson;
import org.quorate.ha.status.QuorumRelaxation;
import org.quorate.ha.status.ServiceState;
import org.quorate.ha.store.PveStore;

/**
 * Runs the real CRMs and LRMs on one shared tree of files, with rounds that take no time. It notes each service that is started while
 * it runs elsewhere. The module {@code simulation} adds the ring, the file system and interleaved rounds.
 */
public final class FakeCluster {
    final SortedMap<String, String> files = new TreeMap<>();
    final Map<String, Directory> directories = new HashMap<>();
    final SortedMap<String, FakeNode> nodes = new TreeMap<>();
    final Map<String, String> guestHomes = new HashMap<>();
    final RandomSource random = RandomSource.seeded(1);
    final Map<String, Long> writtenAtSeconds = new HashMap<>();
    long nowMillis = 1_000_000;

    /** A directory, which may be a lock. */
    record Directory(String owner, long modificationTime, long renewedAtMillis) {}

    public final List<String> log = new ArrayList<>();
    public final List<HaEvent> events = new ArrayList<>();
    public final SortedSet<String> doubleRuns = new TreeSet<>();
    public QuorumRelaxation relaxation = QuorumRelaxation.NONE;

    /** Makes every lock count as expired, as a forward step of the clock does in Proxmox's pmxcfs. */
    public boolean locksExpireAtOnce;

    /** The step of the clock, which must divide a second. */
    public int tickMillis = 1000;

    public int writes;
    Runnable beforeTick = () -> {};
    public Runnable afterWrite = () -> {};
    public LoadFigures figures = LoadFigures.NONE;
    public @Nullable Roster roster;

    /** Creates the nodes n1, n2 and so on, with these policies. */
    public FakeCluster(List<HaPolicy> policies) {
        for (HaPolicy policy : policies) {
            String name = "n" + (nodes.size() + 1);
            nodes.put(name, new FakeNode(this, name, policy));
        }
        nodes.values().forEach(FakeNode::boot);
    }

    public static FakeCluster safe(int size) {
        return new FakeCluster(Collections.nCopies(size, HaPolicy.SAFE));
    }

    public FakeNode node(String name) {
        return requireNonNull(nodes.get(name));
    }

    /** Returns the files as an operator on the first connected node uses them. */
    public PveStore store() {
        FakeNode node =
                nodes.values().stream().filter(FakeNode::isQuorate).findFirst().orElseThrow();
        return new PveStore(node, node::guestHomes, node, log::add);
    }

    /** Confirms as an operator does that the node is off. */
    public void confirmOff(String node) {
        List<String> present = nodes.values().stream()
                .filter(FakeNode::isQuorate)
                .map(FakeNode::localNode)
                .toList();
        store().confirmOff(
                        node,
                        "root",
                        present.getFirst(),
                        node(present.getFirst()).bootId(),
                        present);
    }

    public Optional<String> read(String path) {
        return Optional.ofNullable(files.get(path));
    }

    public void write(String path, String content) {
        files.put(path, content);
        writtenAtSeconds.put(path, nowMillis / 1000);
        writes++;
        afterWrite.run();
    }

    /** Puts a service under management. A guest gets its file on {@code home}. */
    public void add(String sid, String home) {
        if (!ServiceIds.isHostService(sid)) {
            guestHomes.put(sid, home);
            files.put(PveStore.guestPath(sid, home), "memory: 512\n");
        }
        files.merge(
                SectionFormat.ofService(sid).path(),
                ServiceIds.type(sid) + ": " + ServiceIds.name(sid) + "\n\n",
                String::concat);
    }

    public void request(String sid, RequestedState state) {
        SectionFile file = store().read(SectionFormat.ofService(sid));
        store().write(file.with(file.get(sid).orElseThrow().with("state", state.word())));
    }

    public ManagerStatus status() {
        return ManagerStatusJson.parse(files.getOrDefault(PveStore.MANAGER_STATUS, ""));
    }

    public ServiceState stateOf(String sid) {
        return requireNonNull(status().services.get(sid)).state;
    }

    public List<String> runningOn(String sid) {
        return nodes.values().stream()
                .filter(node -> node.running.contains(sid))
                .map(FakeNode::localNode)
                .toList();
    }

    public void run(int seconds) {
        for (int i = 0; i < seconds * 1000 / tickMillis; i++) {
            beforeTick.run();
            nodes.values().forEach(FakeNode::tick);
            nowMillis += tickMillis;
        }
    }

    /** Runs until the condition holds, and returns the seconds that took. */
    public int runUntil(BooleanSupplier condition) {
        int seconds = 0;
        for (; !condition.getAsBoolean(); seconds++) {
            assertThat(seconds)
                    .withFailMessage(() -> "waited in vain:\n" + String.join("\n", log))
                    .isLessThan(1000);
            run(1);
        }
        return seconds;
    }
}

package org.quorate.pmxcfs.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.base.RingId;
import org.quorate.client.Cluster;
import org.quorate.client.ClusterException;
import org.quorate.client.ClusterMap;
import org.quorate.client.ClusterTimeoutException;
import org.quorate.client.Group;
import org.quorate.client.GroupChange;
import org.quorate.client.GroupListener;
import org.quorate.client.MapListener;
import org.quorate.client.Member;
import org.quorate.client.Quorum;
import org.quorate.client.VoteInfo;
import org.quorate.client.Votes;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.message.PmxcfsGroup;
import org.quorate.clusterfs.node.ReplicatedTreeWriter;
import org.quorate.clusterfs.replication.ClockReading;
import org.quorate.clusterfs.replication.ReplicationSettings;
import org.quorate.clusterfs.status.NodeStatus;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.clusterfs.tree.TreeStore;
import org.quorate.config.cmap.CmapValue;

@Timeout(120)
class CorosyncConnectionTest {
    private static final int GROUPS = 2;

    @TempDir
    private Path directory;

    /** The groups of which the fake corosync counts this process as a member. */
    private final Map<String, GroupListener> members = new ConcurrentHashMap<>();

    /** Whether each join was accepted. Like corosync, the fake refuses a process that is a member already. */
    private final BlockingQueue<Boolean> joins = new LinkedBlockingQueue<>();

    private final Semaphore connections = new Semaphore(1);
    private final BlockingQueue<Consumer<Quorum>> quorumListeners = new LinkedBlockingQueue<>();
    private final Semaphore voteQueries = new Semaphore(0);
    private final Semaphore cmapTimeouts = new Semaphore(0);
    private volatile boolean hasDeviceVote = true;

    private final Map<String, CmapValue> cmap = new ConcurrentHashMap<>();
    private final Map<String, MapListener> trackers = new ConcurrentHashMap<>();
    private final AtomicLong seconds = new AtomicLong();
    private ReplicatedTreeWriter writer;

    private static <T> T fake(Class<T> type, InvocationHandler calls) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
    }

    private ClusterMap configuration() {
        cmap.put("totem.keyfile", CmapValue.string(directory.resolve("authkey").toString()));
        return fake(ClusterMap.class, (_, method, arguments) -> switch (method.getName()) {
            case "get" -> {
                if (cmapTimeouts.tryAcquire()) {
                    throw new ClusterTimeoutException("the node still answers CS_ERR_TRY_AGAIN");
                }
                yield Optional.ofNullable(cmap.get((String) arguments[0]));
            }
            case "track" -> {
                trackers.put((String) arguments[0], (MapListener) arguments[1]);
                yield null;
            }
            case "entries" -> new TreeMap<>();
            default -> null;
        });
    }

    /** Returns the votes of one of two nodes with a QDevice. */
    private VoteInfo votes() {
        boolean isCast = hasDeviceVote;
        voteQueries.release();
        Set<VoteInfo.Flag> flags = isCast ? Set.of(VoteInfo.Flag.QUORATE, VoteInfo.Flag.DEVICE_CAST_VOTE) : Set.of();
        return new VoteInfo(1, VoteInfo.State.MEMBER, 1, 3, 3, isCast ? 2 : 1, 2, flags, 1, "Qdevice");
    }

    @SuppressWarnings("unchecked") // A proxy's arguments have no types.
    private Cluster connect() {
        connections.acquireUninterruptibly();
        return fake(Cluster.class, (_, method, arguments) -> switch (method.getName()) {
            case "localNode" -> 1;
            case "votes" -> fake(Votes.class, (_, _, _) -> votes());
            case "watchQuorum" -> {
                quorumListeners.add((Consumer<Quorum>) arguments[0]);
                yield null;
            }
            case "configuration" -> configuration();
            case "administration" -> throw new ClusterTimeoutException("the node still answers CS_ERR_TRY_AGAIN");
            case "join" -> join((String) arguments[0], (GroupListener) arguments[1]);
            case "close" -> {
                members.clear();
                yield null;
            }
            default -> null;
        });
    }

    private Group join(String name, GroupListener listener) {
        boolean isNew = members.putIfAbsent(name, listener) == null;
        joins.add(isNew);
        if (!isNew) {
            throw new ClusterException("CS_ERR_EXIST");
        }
        return fake(
                Group.class,
                (_, method, _) -> method.getName().equals("close") ? members.remove(name, listener) : true);
    }

    private List<Boolean> nextJoins(int count) throws InterruptedException {
        List<Boolean> accepted = new ArrayList<>();
        while (accepted.size() < count) {
            accepted.add(joins.take());
        }
        return accepted;
    }

    private synchronized void runAsOwner(Runnable task) {
        task.run();
    }

    /**
     * Each group reports the loss of corosync. If corosync is back at once, the second report closes the new connection, whose joins then run
     * on a third one.
     */
    @Test
    void aJoinOfAnEarlierConnectionLeavesNoMemberBehind() throws Exception {
        try (var _ = start(this::connect)) {
            assertThat(nextJoins(GROUPS)).containsOnly(true);

            List.copyOf(members.values()).forEach(group -> group.onLost(new ClusterException("corosync has exited")));
            connections.release(Integer.MAX_VALUE);

            assertThat(nextJoins(2 * GROUPS)).containsOnly(true);
            assertThat(members).hasSize(GROUPS);
        }
    }

    @Test
    void anEvictedProcessRejoinsBothGroupsWithoutReconnecting() throws Exception {
        try (var _ = start(this::connect)) {
            assertThat(nextJoins(GROUPS)).containsOnly(true);

            for (GroupListener group : List.copyOf(members.values())) {
                group.onChange(new GroupChange(List.of(new Member(1, 1)), List.of(), List.of()));
                group.onChange(new GroupChange(List.of(), List.of(), List.of()));
            }

            assertThat(nextJoins(GROUPS)).containsOnly(true);
            assertThat(connections.hasQueuedThreads()).isFalse();
        }
    }

    @Test
    void aLongSynchronizationOfTheRingDoesNotEndTheMembership() throws Exception {
        try (CorosyncConnection connection = start(this::connect)) {
            assertThat(nextJoins(GROUPS)).containsOnly(true);

            connection.reload();
            cmapTimeouts.release(2);
            quorumListeners.take().accept(new Quorum(true, new RingId(1, 4), List.of(1)));
            voteQueries.acquire();

            assertThat(cmapTimeouts.availablePermits()).isZero();
            assertThat(members).hasSize(GROUPS);
        }
    }

    @Test
    void theWatchdogLearnsOfProgressWhileAProbeMayWaitForAVerdict() throws Exception {
        try (var _ = start(this::connect)) {
            assertThat(nextJoins(GROUPS)).containsOnly(true);
            List<CpgGroupSession> sessions =
                    members.values().stream().map(CpgGroupSession.class::cast).toList();
            assertThat(sessions).noneMatch(CpgGroupSession::takeWasBehind);

            quorumListeners.take().accept(new Quorum(true, new RingId(1, 4), List.of(1)));
            voteQueries.acquire();
            assertThat(sessions.stream().filter(CpgGroupSession::takeWasBehind).map(CpgGroupSession::group))
                    .containsExactly(PmxcfsGroup.DCDB);
        }
    }

    @Test
    void theCallTimeoutFollowsTheRunningRing() throws Exception {
        cmap.put("runtime.config.totem.consensus", CmapValue.u32(27_000));
        try (var _ = start(this::connect)) {
            Consumer<Quorum> listener = quorumListeners.take();
            assertThat(secondsUntilAWriteFails(listener)).isEqualTo(37);

            String key = "runtime.config.totem.token";
            CmapValue token = CmapValue.u32(22_500);
            cmap.put(key, token);
            Objects.requireNonNull(trackers.get(key)).onChange(key, Optional.of(token), Optional.empty());
            assertThat(secondsUntilAWriteFails(listener)).isEqualTo(82);
        }
    }

    private long secondsUntilAWriteFails(Consumer<Quorum> listener) throws InterruptedException {
        // The query for the second verdict shows that everything before it has been passed on.
        Quorum quorum = new Quorum(true, new RingId(1, 4), List.of(1));
        listener.accept(quorum);
        listener.accept(quorum);
        voteQueries.acquire(2);

        long began = seconds.get();
        List<Result> results = new ArrayList<>();
        runAsOwner(() -> {
            writer.change(new Operation.Create(TreePath.of("file")), results::add);
            while (results.isEmpty()) {
                seconds.incrementAndGet();
                writer.tick();
            }
        });
        return seconds.get() - began;
    }

    @Test
    void messagesDoNotOvertakeTheLossOfTheQdevicesVote() throws Exception {
        try (CorosyncConnection connection = start(this::connect)) {
            CpgGroupSession files = new CpgGroupSession(PmxcfsGroup.DCDB, connection);
            Consumer<Quorum> listener = quorumListeners.take();
            RingId ring = new RingId(1, 4);
            // The query for the second verdict shows that the first has been passed on.
            listener.accept(new Quorum(true, ring, List.of(1)));
            listener.accept(new Quorum(true, ring, List.of(1)));
            voteQueries.acquire(2);
            connection.delivered(files, List.of());
            assertThat(voteQueries.drainPermits()).isOne();

            hasDeviceVote = false;
            Thread reader = Thread.ofPlatform().start(() -> connection.delivered(files, List.of()));
            voteQueries.acquire(2);
            assertThat(reader.isAlive()).isTrue();
            listener.accept(new Quorum(false, ring, List.of(1)));
            reader.join();
        }
    }

    @Test
    void queuedCommandsDoNotCauseAttemptsToConnectWithoutAPause() throws Exception {
        Semaphore attempts = new Semaphore(0);
        long start = System.nanoTime();
        try (CorosyncConnection connection = start(() -> {
            attempts.release();
            throw new ClusterException("not running");
        })) {
            connection.reload();
            connection.reload();
            attempts.acquire(3);

            assertThat(System.nanoTime() - start).isGreaterThan(490_000_000L);
        }
    }

    @BeforeEach
    void createWriter() throws Exception {
        writer = new ReplicatedTreeWriter(
                Tree.create(TreeStore.NONE, LogSink.NONE, new Stamp(0, 0, 0)),
                null,
                (_, _) -> "",
                done -> done.accept(true),
                new NodeStatus("a", 0, 1, LogSink.NONE),
                "a",
                _ -> {},
                ReplicationSettings.DEFAULT,
                () -> new ClockReading(0, seconds.get()),
                LogSink.NONE);
    }

    private CorosyncConnection start(Supplier<Cluster> connecting) {
        ClusterIdentityFile home =
                new ClusterIdentityFile(directory.resolve("cluster"), true, () -> new byte[0], LogSink.NONE);
        return new CorosyncConnection(connecting, writer, this::runAsOwner, () -> {}, 1, false, home, LogSink.NONE)
                .start();
    }
}

package org.quorate.pmxcfs.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.base.JoinCounts;
import org.quorate.base.RingId;
import org.quorate.base.log.Level;
import org.quorate.client.Cluster;
import org.quorate.client.ClusterException;
import org.quorate.client.ClusterTimeoutException;
import org.quorate.client.Quorum;
import org.quorate.client.RequestRefusedException;
import org.quorate.client.VoteInfo;
import org.quorate.client.service.ConnectedCluster;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.message.PmxcfsGroup;
import org.quorate.clusterfs.node.ReplicatedTreeWriter;
import org.quorate.clusterfs.node.WriteQuorumRule;
import org.quorate.clusterfs.replication.CpgGroupConnection;
import org.quorate.clusterfs.replication.DeliveredMessage;
import org.quorate.clusterfs.replication.QdeviceTimeouts;
import org.quorate.clusterfs.replication.RingTimeouts;
import org.quorate.clusterfs.status.ClusterInformation;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.cmap.JoinCountReader;
import org.quorate.host.ServiceProblem;
import org.quorate.pmxcfs.files.ServiceStoppedException;
import org.quorate.pmxcfs.owner.OwnerActivity;

/**
 * Maintains the connection to the local corosync, which may be Quorate's or the C implementation: quorum, the
 * configured nodes and both groups (spec 60 §8). It runs one thread, which may block. If any part of the connection is
 * lost, all of it is closed and made again.
 */
public final class CorosyncConnection implements CpgGroupSession.Events, CorosyncConfGuard.Corosync, AutoCloseable {
    private static final long RETRY_NANOS = 1_000_000_000L;

    /** The least time between two attempts to connect, also if queued commands cut the wait short. */
    private static final long CONNECT_INTERVAL_NANOS = 250_000_000L;

    private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(8);
    private static final Duration FLUSH_PATIENCE = Duration.ofSeconds(2);

    /**
     * The interval at which votes are polled, because they change without a notification when the expected votes are
     * set.
     */
    private static final long VOTES_EVERY_NANOS = 10_000_000_000L;

    /**
     * A group's thread stops reading while this many bytes wait for the owner thread. It would otherwise read a leader's whole tree into
     * memory, because reading is faster than applying.
     */
    private static final long MOST_WAITING_BYTES = 4 << 20;

    /** The timeouts can be set in a running corosync without a new version. */
    private static final List<String> TRACKED_KEYS = List.of(
            "totem.config_version", RingTimeouts.TOKEN_KEY, RingTimeouts.CONSENSUS_KEY, "quorum.device.timeout");

    private final Supplier<Cluster> connecting;
    private final ReplicatedTreeWriter writing;
    private final Consumer<Runnable> owner;
    private final Runnable awaitOwner;
    private final AtomicLong waitingBytes = new AtomicLong();
    private final DeviceVoteCheck deviceVote = new DeviceVoteCheck();
    private final int pid;
    private final boolean needsMajority;
    private final ClusterIdentityFile home;
    private final LogSink log;

    private final BlockingQueue<Runnable> commands = new LinkedBlockingQueue<>();
    private final Thread thread;
    private volatile boolean stopping;
    private volatile LocalCorosyncState state = LocalCorosyncState.UNKNOWN;
    private volatile CorosyncConfGuard.ReloadStatus reload = CorosyncConfGuard.ReloadStatus.DONE;

    /**
     * The current membership in each group; events of earlier memberships are ignored. Only the owner thread changes
     * the map.
     */
    private final Map<PmxcfsGroup, CpgGroupSession> current = new ConcurrentHashMap<>();

    // ---- owned by this thread
    private @Nullable Cluster cluster;
    /** The last logged reason why corosync was unreachable; empty if it is reachable. */
    private String unreachable = "";

    private boolean quorate;

    /** The ring that {@link #quorate} is about. */
    private RingId ring = RingId.NONE;

    private List<Integer> ringNodes = List.of();

    /** The join counts of {@link #ring}, which are read once, when it is quorate. */
    private JoinCounts joins = JoinCounts.NONE;

    private MemberConfigVersions memberConfigVersions = new MemberConfigVersions();
    private int loads;
    private boolean isAtHome;
    private ClusterInformation information = new ClusterInformation("", 0, List.of());
    private long votesAt;

    /**
     * Creates the connection without connecting yet.
     *
     * @param connecting opens a client connection that does not reconnect by itself
     * @param owner runs tasks on the owner thread
     * @param awaitOwner returns when the owner thread has run the tasks that it has so far
     * @param pid the pid with which this process joins groups
     * @param home the cluster to which the tree belongs; a corosync of another cluster is treated as unreachable
     * @param needsMajority whether writes need running file systems with a majority of the votes, and not only a
     *     quorate ring
     */
    public CorosyncConnection(
            Supplier<Cluster> connecting,
            ReplicatedTreeWriter writing,
            Consumer<Runnable> owner,
            Runnable awaitOwner,
            int pid,
            boolean needsMajority,
            ClusterIdentityFile home,
            LogSink log) {
        this.connecting = connecting;
        this.writing = writing;
        this.owner = owner;
        this.awaitOwner = awaitOwner;
        this.pid = pid;
        this.needsMajority = needsMajority;
        this.home = home;
        this.log = log;
        this.thread = Thread.ofPlatform().name("corosync").unstarted(this::run);
        for (PmxcfsGroup group : PmxcfsGroup.values()) {
            writing.connectedBy(group, new Link(group));
        }
    }

    /** Starts the connection's thread. */
    public CorosyncConnection start() {
        thread.start();
        return this;
    }

    /** Starts the {@link OwnerWatchdog}, which runs until {@link #close}. */
    public void startWatchdog(OwnerActivity activity) {
        OwnerWatchdog watchdog = new OwnerWatchdog(activity, current, log);
        Thread.ofPlatform().daemon().name("owner watchdog").start(() -> watchdog.runUntil(() -> stopping));
    }

    private void run() {
        try {
            long nextConnect = System.nanoTime();
            while (!stopping) {
                if (cluster == null) {
                    TimeUnit.NANOSECONDS.sleep(nextConnect - System.nanoTime());
                    nextConnect = System.nanoTime() + CONNECT_INTERVAL_NANOS;
                    connect();
                }
                Runnable command = commands.poll(RETRY_NANOS, TimeUnit.NANOSECONDS);
                if (command != null) {
                    command.run();
                }
                askForVotesNowAndThen();
            }
            CpgGroupSession files = current.get(PmxcfsGroup.DCDB);
            if (files != null) {
                // The goodbye must precede the leave.
                files.flush(FLUSH_PATIENCE);
            }
        } catch (InterruptedException | ServiceStoppedException stop) {
            stopping = true;
        } finally {
            disconnect();
        }
    }

    // ---- the connection

    private void connect() {
        try {
            Cluster made = connecting.get();
            cluster = made;
            if (!isOfHome(made)) {
                disconnect();
                return;
            }
            unreachable = "";
            log.problemEnded(ServiceProblem.COROSYNC_UNREACHABLE);
            log.problemEnded(ServiceProblem.FOREIGN_CLUSTER);
            CpgProcessId self = new CpgProcessId(made.localNode(), pid);
            made.configuration()
                    .trackPrefix("nodelist.node.", (key, now, before) -> commands.add(this::readConfiguration));
            for (String tracked : TRACKED_KEYS) {
                made.configuration().track(tracked, (key, now, before) -> commands.add(this::readConfiguration));
            }
            made.configuration()
                    .track(
                            "config.reload_in_progress",
                            (key, now, before) -> commands.add(() -> {
                                if (now.isPresent() && now.get().asLong() == 0) {
                                    loads++;
                                    showState();
                                    rememberHome();
                                }
                            }));
            trackMemberVersions(made);
            loads++;
            readConfiguration();
            made.watchQuorum(now -> commands.add(() -> quorumChanged(made, now)));
            showState();
            int daemonPid = made instanceof ConnectedCluster connected ? connected.daemonPid() : 0;
            long daemon = DaemonInstance.of(Path.of("/proc"), daemonPid);
            owner.accept(() -> writing.identified(self, daemon));
        } catch (ClusterException failure) {
            logUnreachable(String.valueOf(failure.getMessage()));
            disconnect();
        }
    }

    /** Each connection gets a table of its own, so that a queued notification of an earlier connection cannot change it. */
    private void trackMemberVersions(Cluster made) {
        MemberConfigVersions versions = new MemberConfigVersions();
        memberConfigVersions = versions;
        made.configuration()
                .trackPrefix(
                        MemberConfigVersions.PREFIX,
                        (key, now, before) -> commands.add(() -> {
                            versions.onKey(key, now);
                            showState();
                        }));
        made.configuration()
                .entries(MemberConfigVersions.PREFIX)
                .forEach((key, value) -> versions.onKey(key, Optional.of(value)));
    }

    /**
     * Returns whether corosync's cluster is the tree's cluster, as far as that is known before other members appear.
     */
    private boolean isOfHome(Cluster made) {
        ClusterInformation engine = CmapClusterInfoReader.read(made.configuration());
        byte[] key = CmapClusterInfoReader.key(made.configuration());
        switch (home.relationTo(engine, key)) {
            case HOME -> {
                home.remember(engine, key);
                isAtHome = true;
            }
            case DOUBTFUL -> {
                isAtHome = false;
                owner.accept(() -> writing.requireRelatedTree(() -> commands.add(this::cameHome)));
            }
            case FOREIGN -> {
                logForeign("the local corosync belongs to cluster '%s', but the database belongs to cluster '%s'"
                        .formatted(engine.name(), home.name()));
                return false;
            }
        }
        return true;
    }

    private void logForeign(String reason) {
        if (!reason.equals(unreachable)) {
            unreachable = reason;
            log.problemEnded(ServiceProblem.COROSYNC_UNREACHABLE);
            log.problemBegan(ServiceProblem.FOREIGN_CLUSTER, reason);
            log.log(
                    Domain.MAIN,
                    Level.CRIT,
                    reason
                            + ": not synchronizing, and /etc/pve stays read-only (to fix: start corosync with the right configuration;"
                            + " or, to use the other cluster's files here, stop pmxcfs, move config.db away and start it again)");
        }
    }

    /** Records that the tree belongs to this cluster, because the other members have the same tree or a related one. */
    private void cameHome() {
        isAtHome = true;
        rememberHome();
    }

    private void rememberHome() {
        if (isAtHome) {
            query(
                    "reading the cluster's name",
                    present -> home.remember(
                            CmapClusterInfoReader.read(present.configuration()),
                            CmapClusterInfoReader.key(present.configuration())));
        }
    }

    /**
     * Logs that corosync is unreachable, once for each service as pmxcfs does. The reason is logged whenever it
     * changes.
     */
    private void logUnreachable(String reason) {
        if (unreachable.isEmpty()) {
            String text = "_initialize failed: CS_ERR_LIBRARY (failed to connect to corosync)";
            Map<Domain, String> services = new LinkedHashMap<>();
            services.put(Domain.QUORUM, "quorum");
            services.put(Domain.CONFDB, "cmap");
            services.put(Domain.DCDB, "cpg");
            services.put(Domain.STATUS, "cpg");
            services.forEach((domain, service) -> {
                log.log(domain, Level.CRIT, service + text);
                log.log(domain, Level.CRIT, "can't initialize service");
            });
        }
        if (!reason.equals(unreachable)) {
            unreachable = reason;
            log.log(Domain.MAIN, Level.INFO, "waiting for corosync: " + reason);
            log.problemEnded(ServiceProblem.FOREIGN_CLUSTER);
            log.problemBegan(ServiceProblem.COROSYNC_UNREACHABLE, "cannot connect to corosync: " + reason);
        }
    }

    private void disconnect() {
        Cluster lost = cluster;
        RingId lastRing = ring;
        List<Integer> lastNodes = ringNodes;
        boolean wasQuorate = quorate;
        cluster = null;
        quorate = false;
        ring = RingId.NONE;
        ringNodes = List.of();
        showState();
        if (lost != null) {
            runOnOwner(() -> writing.quorumUnknown(lastRing, lastNodes, wasQuorate));
            deviceVote.end();
            try {
                lost.close();
            } catch (ClusterException e) {
                log.log(Domain.MAIN, Level.DEBUG, "closing the connection to corosync: " + e.getMessage());
            }
            runOnOwner(() -> List.copyOf(current.values()).forEach(this::forget));
        }
    }

    private void runOnOwner(Runnable task) {
        unlessOwnerStopped(() -> owner.accept(task));
    }

    /** Makes a call to the owner thread, which may have stopped already while this thread is ending. */
    private void unlessOwnerStopped(Runnable call) {
        try {
            call.run();
        } catch (ServiceStoppedException over) {
            stopping = true;
        }
    }

    /** Runs work with the connection, if there is one. If the work fails, the connection is closed. */
    private void withCluster(String what, Consumer<Cluster> work) {
        Cluster present = cluster;
        if (present == null) {
            return;
        }
        try {
            work.accept(present);
        } catch (ClusterException e) {
            log.log(Domain.MAIN, Level.CRIT, what + ": " + e.getMessage());
            disconnect();
        }
    }

    /**
     * Works like {@link #withCluster}, but repeats the work later if corosync is busy. cmap does not answer while a
     * ring synchronizes, which can take 30 s with a QDevice. A process that left its group then would wait for the
     * dead node.
     */
    private void query(String what, Consumer<Cluster> work) {
        withCluster(what, present -> {
            try {
                work.accept(present);
            } catch (ClusterTimeoutException busy) {
                log.log(Domain.MAIN, Level.INFO, what + ": " + busy.getMessage() + "; trying again");
                commands.add(() -> query(what, work));
            }
        });
    }

    // ---- quorum and configuration

    @SuppressWarnings("ReferenceEquality") // A verdict may have waited in the queue while its connection was replaced.
    private void quorumChanged(Cluster from, Quorum now) {
        if (from == cluster) {
            quorate = now.quorate();
            joins = now.ring().equals(ring) ? joins : JoinCounts.NONE;
            ring = now.ring();
            ringNodes = now.nodes();
            memberConfigVersions.onMembers(now.nodes());
            showState();
            readVotes();
        }
    }

    private void showState() {
        state = new LocalCorosyncState(
                cluster != null, quorate, information.version(), memberConfigVersions.newest(), loads);
    }

    @Override
    public LocalCorosyncState state() {
        return state;
    }

    private void readVotes() {
        votesAt = System.nanoTime();
        query("reading votes", present -> {
            // The loss of quorum must not wait for an answer. Without a quorum provider there are no votes.
            boolean hasVotes = quorate && !ring.equals(RingId.NONE);
            if (hasVotes && joins.equals(JoinCounts.NONE)) {
                joins = JoinCountReader.read(key -> readForVerdict(present, key), ringNodes);
            }
            VoteInfo votes = hasVotes ? present.votes().local() : null;
            WriteQuorumRule rule = votes != null
                    ? VoteInfoConverter.rule(votes, information, needsMajority)
                    : WriteQuorumRule.ofRing(information);
            boolean now = quorate;
            RingId of = ring;
            WriteQuorumRule inRing = rule.inRing(ringNodes, joins);
            boolean needsDevice = votes != null && DeviceVoteCheck.isNeeded(votes);
            if (needsDevice) {
                deviceVote.begin(present.votes()::local);
            }
            runOnOwner(() -> writing.quorumChanged(of, now, inRing));
            if (!needsDevice) {
                deviceVote.end();
            }
        });
    }

    /**
     * The group's events wait for the verdict, and so does a probe among them. A verdict takes two queries for each node, so each answer
     * counts as progress, or a busy daemon of a large ring would evict this process for its own slowness.
     */
    private Optional<CmapValue> readForVerdict(Cluster present, String key) {
        Optional<CmapValue> value = present.configuration().get(key);
        CpgGroupSession files = current.get(PmxcfsGroup.DCDB);
        if (files != null) {
            files.noteBehind();
        }
        return value;
    }

    private void askForVotesNowAndThen() {
        if (cluster != null && System.nanoTime() - votesAt > VOTES_EVERY_NANOS) {
            votesAt = System.nanoTime();
            runOnOwner(() -> {
                if (needsMajority || writing.waitsForNewerFiles()) {
                    commands.add(this::readVotes);
                }
            });
        }
    }

    private void readConfiguration() {
        query("reading the configuration", present -> {
            RingTimeouts ofRing = CmapClusterInfoReader.ringTimeouts(present.configuration());
            QdeviceTimeouts ofDevice = CmapClusterInfoReader.deviceTimeouts(present.configuration());
            runOnOwner(() -> writing.timeoutsChanged(ofRing, ofDevice));
            ClusterInformation read = CmapClusterInfoReader.read(present.configuration());
            if (!read.equals(information)) {
                information = read;
                showState();
                runOnOwner(() -> writing.clusterChanged(read));
                readVotes();
            }
        });
    }

    @Override
    public void reload() {
        reload = CorosyncConfGuard.ReloadStatus.ASKED;
        commands.add(() -> {
            withCluster("reloading the configuration", present -> {
                try {
                    present.administration().reload();
                    reload = CorosyncConfGuard.ReloadStatus.DONE;
                } catch (ClusterTimeoutException late) {
                    // A ring that takes long to synchronize is no reason to leave the groups.
                    log.log(Domain.DCDB, Level.CRIT, "corosync did not reload in time: " + late.getMessage());
                } catch (RequestRefusedException refused) {
                    log.log(Domain.DCDB, Level.CRIT, "corosync refused to reload: " + refused.getMessage());
                }
            });
            if (reload == CorosyncConfGuard.ReloadStatus.ASKED) {
                reload = CorosyncConfGuard.ReloadStatus.FAILED;
            }
        });
    }

    @Override
    public CorosyncConfGuard.ReloadStatus lastReload() {
        return reload;
    }

    // ---- groups

    /** Carries out a state machine's requests. It is called on the owner thread. */
    private final class Link implements CpgGroupConnection {
        private final PmxcfsGroup group;

        Link(PmxcfsGroup group) {
            this.group = group;
        }

        @Override
        public void join() {
            CpgGroupSession membership = new CpgGroupSession(group, CorosyncConnection.this);
            CpgGroupSession evicted = current.put(group, membership);
            if (evicted != null) {
                // corosync refuses the join while the process has another connection to the group.
                commands.add(() -> CorosyncConnection.this.leave(evicted));
            }
            commands.add(() -> CorosyncConnection.this.join(membership));
        }

        @Override
        public void leave() {
            CpgGroupSession membership = current.get(group);
            if (membership != null) {
                commands.add(() -> CorosyncConnection.this.leave(membership));
            }
        }

        @Override
        public boolean multicast(byte[] message) {
            CpgGroupSession membership = current.get(group);
            if (membership == null) {
                return false;
            }
            membership.enqueue(message);
            return true;
        }

        @Override
        public boolean multicastLazily(Supplier<byte[]> message) {
            CpgGroupSession membership = current.get(group);
            if (membership == null) {
                return false;
            }
            membership.enqueueLazily(message);
            return true;
        }
    }

    private void join(CpgGroupSession membership) {
        Cluster present = cluster;
        if (present == null) {
            over(membership);
            return;
        }
        try {
            membership.join(present, pid);
        } catch (ClusterException e) {
            Domain domain = membership.group().domain();
            log.log(domain, Level.CRIT, "cpg_join failed: " + e.getMessage());
            log.log(domain, Level.CRIT, "can't initialize service");
            over(membership);
        }
    }

    private void leave(CpgGroupSession membership) {
        try {
            membership.leave();
        } catch (ClusterException e) {
            log.log(membership.group().domain(), Level.CRIT, "cpg_leave failed: " + e.getMessage());
        }
        over(membership);
    }

    /** Notifies the state machine that the membership has ended, unless it already knows. */
    private void over(CpgGroupSession membership) {
        runOnOwner(() -> forget(membership));
    }

    private void forget(CpgGroupSession membership) {
        // The leave below would do this later, and only for the current session.
        membership.stopSending();
        if (current.remove(membership.group(), membership)) {
            // Its join may run on a later connection. A member whose events are ignored would block every exchange of
            // the group.
            commands.add(() -> leave(membership));
            writing.connectionLost(membership.group());
        }
    }

    @Override
    public void membersChanged(CpgGroupSession membership, List<CpgProcessId> members, boolean somebodyJoined) {
        owner.accept(() -> {
            if (current.get(membership.group()) == membership) {
                writing.membersChanged(membership.group(), members, somebodyJoined);
            }
        });
    }

    @Override
    public void ringChanged(CpgGroupSession membership, RingId next) {
        owner.accept(() -> {
            if (current.get(membership.group()) == membership) {
                writing.ringChanged(membership.group(), next);
            }
        });
    }

    @Override
    public void delivered(CpgGroupSession membership, List<DeliveredMessage> batch) {
        if (membership.group() == PmxcfsGroup.DCDB) {
            try {
                deviceVote.await(membership::isLeaving);
            } catch (ClusterException e) {
                lost(membership, "reading votes: " + e.getMessage());
                return;
            }
        }
        long bytes = bytesOf(batch);
        waitingBytes.addAndGet(bytes);
        owner.accept(() -> {
            waitingBytes.addAndGet(-bytes);
            if (current.get(membership.group()) == membership) {
                writing.delivered(membership.group(), batch);
            }
        });
        if (waitingBytes.get() > MOST_WAITING_BYTES) {
            unlessOwnerStopped(awaitOwner);
        }
    }

    private static long bytesOf(List<DeliveredMessage> batch) {
        long bytes = 0;
        for (DeliveredMessage each : batch) {
            bytes += each.message().length;
        }
        return bytes;
    }

    @Override
    public void lost(CpgGroupSession membership, String reason) {
        if (stopping) {
            return;
        }
        log.log(membership.group().domain(), Level.CRIT, reason);
        // Disconnecting comes first, because leaving would wait for a corosync that does not answer.
        commands.add(this::disconnect);
        over(membership);
    }

    /** Leaves both groups and disconnects. */
    @Override
    public void close() {
        stopping = true;
        commands.add(() -> {});
        try {
            if (!thread.join(CLOSE_PATIENCE)) {
                log.log(Domain.MAIN, Level.WARNING, "the connection to corosync did not close in time; exiting anyway");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

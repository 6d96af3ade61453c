package org.quorate.ha.fake;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.ha.HaException;
import org.quorate.ha.HaPolicy;
import org.quorate.ha.HaTimes;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.Resource;
import org.quorate.ha.crm.Crm;
import org.quorate.ha.lease.Roster;
import org.quorate.ha.lrm.ExitReason;
import org.quorate.ha.lrm.LrmDaemon;
import org.quorate.ha.replay.InlineWorkers;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.ha.spi.ClusterView;
import org.quorate.ha.spi.GuardLink;
import org.quorate.ha.spi.GuestActivity;
import org.quorate.ha.spi.HaClock;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.HaLog;
import org.quorate.ha.spi.LoadFigures;
import org.quorate.ha.spi.Machine;
import org.quorate.ha.spi.ResourceDriver;
import org.quorate.ha.spi.VoteStatus;
import org.quorate.ha.spi.Watchdog;
import org.quorate.ha.status.QuorumRelaxation;
import org.quorate.ha.store.PveLocks;
import org.quorate.ha.store.PveStore;
import org.quorate.ha.watchdog.WatchdogClientTable;
import org.quorate.ha.watchdog.WatchdogProtocol;

/** One machine of a {@link FakeCluster}, with its daemons, its watchdog and its services. */
public final class FakeNode implements ClusterFileSystem, ClusterView, HaClock, HaLog, Machine, ResourceDriver {
    private static final Pattern GUEST_FILE = Pattern.compile("nodes/([^/]+)/(qemu-server|lxc)/(\\d+)\\.conf");

    public final Set<String> running = new HashSet<>();

    /** The services that fail their health check on this node. */
    public final Set<String> unhealthy = new HashSet<>();

    /** The services whose start fails on this node. */
    public final Set<String> unstartable = new HashSet<>();

    /** The running services of which only a part is left, until their next start. */
    public final Set<String> degraded = new HashSet<>();

    public final Set<String> unstoppable = new HashSet<>();

    /** The guests whose migration is refused, after their stop unless it is live. */
    public final Set<String> unmovable = new HashSet<>();

    public final Map<String, String> staleLocks = new HashMap<>();
    public int moves;

    /** The nodes to which Proxmox would refuse to move a guest. */
    public final Set<String> refusedTargets = new HashSet<>();

    /** The options with which each guest was last moved. */
    public final Map<String, Map<String, String>> moveOptions = new HashMap<>();

    /** What the node sees of each guest that fails its check. */
    public Supplier<GuestActivity> activity = () -> new GuestActivity("", 7);

    public OptionalInt lastStopTimeout = OptionalInt.empty();
    public final Set<String> restarting = new HashSet<>();
    public boolean hasCarrier = true;

    /** The fencing token of each service's last start. */
    public final Map<String, Long> tokens = new HashMap<>();

    /** The files whose reads fail on this node. */
    public final Set<String> unreadable = new HashSet<>();

    public Set<String> blocked = Set.of();
    public boolean connected = true;
    public boolean hasWatchdog = true;
    public boolean writesFail;
    public boolean isMounted = true;
    public int failingQueries;
    public int resets;
    public int starts;
    public long wallClockOffsetSeconds;

    /** The CPU time of the slowest round of this node's CRM. */
    public long slowestCrmRoundNanos;

    /** How long the next change of a file or lock takes. */
    public long nextChangeMillis;

    public boolean isLeavingLeases;
    public boolean isLrmStalled;
    public FileTraffic crmTraffic = new FileTraffic();
    public FileTraffic lrmTraffic = new FileTraffic();
    public GuardLink guardLink = GuardLink.NONE;

    /** The counts of the daemon that runs now. */
    private FileTraffic traffic = crmTraffic;

    private final FakeCluster cluster;
    private final String name;
    private final HaPolicy policy;
    private WatchdogClientTable clientTable = new WatchdogClientTable((_, _) -> {});
    private @Nullable Crm crm;
    private @Nullable LrmDaemon lrm;
    private @Nullable ExitReason exit;
    private boolean powered;
    private long crmDue;
    private long lrmDue;
    private long fedAt;
    private long crmPolledAt;
    private long lrmPolledAt;
    private boolean awaitsReadiness;
    private int boots;
    private OptionalInt shutdownTimeout = OptionalInt.empty();

    FakeNode(FakeCluster cluster, String name, HaPolicy policy) {
        this.cluster = cluster;
        this.name = name;
        this.policy = policy;
    }

    @Override
    public String bootId() {
        return name + "-" + boots;
    }

    @Override
    public boolean isLeavingLeases() {
        return isLeavingLeases;
    }

    @Override
    public String newSecret() {
        return "secret".repeat(6);
    }

    public void boot() {
        boots++;
        powered = true;
        clientTable = new WatchdogClientTable((_, message) -> info(message));
        startDaemons();
    }

    public void startDaemons() {
        exit = null;
        crm = new Crm(environment(1, guardLink));
        lrm = LrmDaemon.of(environment(2, guardLink), this, new InlineWorkers());
    }

    /** Kills the daemons of a node that is not the master, while its LRM has the watchdog open. */
    public void killDaemons() {
        crm = null;
        lrm = null;
        clientTable.disconnect(2);
    }

    /** Removes the CRM before its first round. */
    public void dropCrm() {
        crm = null;
    }

    @Override
    public OptionalInt shutdownTimeout() {
        return shutdownTimeout;
    }

    /** The node stays up when its daemons have ended, as it does until the others are done. */
    @Override
    public void joinShutdown(int timeoutSeconds, int deadlineSeconds) {
        shutdownTimeout = OptionalInt.of(timeoutSeconds);
    }

    public void powerOff() {
        shutdownTimeout = OptionalInt.empty();
        powered = false;
        crm = null;
        lrm = null;
        running.clear();
    }

    /** Ends the LRM and then the CRM. Unless this is a restart of the daemons, the machine is then powered off. */
    public void stop(ExitReason reason) {
        exit = reason;
        requireNonNull(lrm).requestExit(reason);
    }

    public boolean hasDaemons() {
        return crm != null;
    }

    public boolean isArmed() {
        return powered && clientTable.isActive();
    }

    void tick() {
        long now = cluster.nowMillis;
        if (crm != null && now - crmPolledAt >= crm.pollMillis()) {
            traffic = crmTraffic;
            crmPolledAt = now;
            crmDue = crm.isRoundDue() ? now : crmDue;
        }
        if (lrm != null && !isLrmStalled && now - lrmPolledAt >= lrm.pollMillis()) {
            traffic = lrmTraffic;
            lrmPolledAt = now;
            lrmDue = lrm.isRoundDue() ? now : lrmDue;
        }
        if (crm != null && now >= crmDue) {
            traffic = crmTraffic;
            traffic.rounds++;
            long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            crmDue = now + Math.max(HaTimes.IDLE_ROUND, crm.round());
            slowestCrmRoundNanos = Math.max(
                    slowestCrmRoundNanos, ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before);
            if (crm.hasEnded()) {
                crm = null;
                if (exit != ExitReason.RESTART && exit != ExitReason.STOP_WITH_GUARD && shutdownTimeout.isEmpty()) {
                    powerOff();
                }
            }
        }
        if (lrm != null && !isLrmStalled && now >= lrmDue) {
            traffic = lrmTraffic;
            traffic.rounds++;
            lrmDue = now + lrm.round();
            awaitsReadiness = false;
            if (lrm.hasEnded()) {
                lrm = null;
                requireNonNull(crm).requestExit();
            }
        }
        if (clientTable.mayFeed(now)) {
            fedAt = now;
        } else if (powered && hasWatchdog && now - fedAt > HaTimes.DEVICE_TIMEOUT) {
            resets++;
            powerOff();
        }
    }

    /** Returns the environment of a further daemon, whose guard is played by the test. */
    public HaEnvironment environment(GuardLink guard) {
        return environment(3, guard);
    }

    private HaEnvironment environment(int client, GuardLink guard) {
        Watchdog watchdog = new Watchdog() {
            @Override
            public boolean isAvailable() {
                return hasWatchdog;
            }

            @Override
            public void open() {
                clientTable.connect(client, client, cluster.nowMillis);
            }

            @Override
            public void update(long sinceMillis) {
                send(WatchdogProtocol.update(sinceMillis));
            }

            @Override
            public void close() {
                send(WatchdogProtocol.close());
                clientTable.disconnect(client);
            }

            private void send(byte[] bytes) {
                clientTable.receive(client, bytes, bytes.length, cluster.nowMillis);
            }
        };
        return new HaEnvironment(
                policy,
                this,
                new PveStore(this, this::guestHomes, this, this::warn),
                new PveLocks(this, this, this),
                watchdog,
                this,
                this,
                cluster.random,
                guard,
                this);
    }

    private void change(boolean permitted) {
        traffic.changes++;
        cluster.nowMillis += nextChangeMillis;
        nextChangeMillis = 0;
        require(permitted);
    }

    private void require(boolean permitted) {
        if (!permitted || !isQuorate()) {
            throw new HaException("Permission denied");
        }
    }

    @Override
    public Optional<String> read(String path) {
        if (!isMounted || unreadable.contains(path)) {
            throw new HaException("the cluster file system is not mounted");
        }
        traffic.reads++;
        traffic.reportReads += path.endsWith("/lrm_status") ? 1 : 0;
        return cluster.read(path);
    }

    @Override
    public void write(String path, String content) {
        change(!writesFail);
        traffic.writes++;
        assertThat(content.length()).as("size of %s", path).isLessThanOrEqualTo(1 << 20);
        cluster.write(path, content);
    }

    @Override
    public void rename(String from, String to) {
        change(cluster.files.containsKey(from));
        cluster.write(to, requireNonNull(cluster.files.remove(from)));
        Matcher guest = GUEST_FILE.matcher(to);
        if (guest.matches()) {
            cluster.guestHomes.put((guest.group(2).equals("lxc") ? "ct:" : "vm:") + guest.group(3), guest.group(1));
        }
    }

    @Override
    public void delete(String path) {
        change(true);
        cluster.files.remove(path);
        cluster.directories.remove(path);
    }

    @Override
    public boolean createDirectory(String path) {
        change(true);
        return cluster.directories.putIfAbsent(path, new FakeCluster.Directory(name, epochSeconds(), cluster.nowMillis))
                == null;
    }

    @Override
    public OptionalLong modificationTime(String path) {
        traffic.stats++;
        if (cluster.files.containsKey(path)) {
            return OptionalLong.of(cluster.writtenAtSeconds.getOrDefault(path, 0L));
        }
        FakeCluster.Directory directory = cluster.directories.get(path);
        return directory == null ? OptionalLong.empty() : OptionalLong.of(directory.modificationTime());
    }

    @Override
    public void setModificationTime(String path, long seconds) {
        change(cluster.directories.containsKey(path));
        FakeCluster.Directory lock = requireNonNull(cluster.directories.get(path));
        if (seconds == 0
                && (cluster.locksExpireAtOnce || cluster.nowMillis - lock.renewedAtMillis() > HaTimes.LOCK_LIFETIME)) {
            cluster.directories.remove(path);
        }
        require(lock.owner().equals(name) && seconds >= lock.modificationTime());
        cluster.directories.put(path, new FakeCluster.Directory(name, seconds, cluster.nowMillis));
    }

    @Override
    public String localNode() {
        return name;
    }

    @Override
    public void refresh() {
        // This view is always current.
    }

    private boolean isPresent() {
        return powered && connected;
    }

    /** A node that is cut off never has quorum, so with a relaxation the fake shows only one side of the partition. */
    @Override
    public boolean isQuorate() {
        return isMounted
                && isPresent()
                && (cluster.relaxation != QuorumRelaxation.NONE || 2 * votes().presentVotes() > cluster.nodes.size());
    }

    @Override
    public SortedMap<String, Boolean> members() {
        SortedMap<String, Boolean> members = new TreeMap<>();
        cluster.nodes.forEach(
                (other, node) -> members.put(other, other.equals(name) || (connected && node.isPresent())));
        return members;
    }

    @Override
    public Map<String, String> guestHomes() {
        return cluster.guestHomes;
    }

    @Override
    public VoteStatus votes() {
        return new VoteStatus(
                cluster.nodes.size(),
                cluster.nodes.values().stream().filter(FakeNode::isPresent).count(),
                cluster.relaxation);
    }

    @Override
    public Optional<Roster> roster() {
        return Optional.ofNullable(cluster.roster);
    }

    @Override
    public Optional<String> version(String node) {
        return Optional.of("9.1.0");
    }

    @Override
    public LoadFigures loadFigures(String scheduler) {
        return cluster.figures;
    }

    @Override
    public long monotonicMillis() {
        return cluster.nowMillis;
    }

    @Override
    public long epochSeconds() {
        return 1_800_000_000 + cluster.nowMillis / 1000 + wallClockOffsetSeconds;
    }

    @Override
    public void sleep(long millis) {
        // Rounds take no time, but a wait for readiness must come to an end.
        cluster.nowMillis += awaitsReadiness ? millis : 0;
    }

    @Override
    public void log(Level level, String message) {
        cluster.log.add(cluster.nowMillis / 1000 + " " + name + " " + message);
    }

    @Override
    public void event(HaEvent event) {
        cluster.events.add(event);
        info(event.text());
    }

    @Override
    public void notifyFencing(String node, boolean succeeded, String text) {
        info(text);
    }

    @Override
    public boolean supports(String type) {
        return true;
    }

    @Override
    public Set<String> running(Collection<String> sids) {
        if (failingQueries > 0) {
            failingQueries--;
            throw new HaException("cannot find out which units run");
        }
        return sids.stream().filter(running::contains).collect(Collectors.toSet());
    }

    @Override
    public void start(String sid) {
        starts++;
        if (unstartable.contains(sid) || lacksCarrier(sid)) {
            throw new HaException("the start was refused");
        }
        awaitsReadiness = true;
        degraded.remove(sid);
        running.add(sid);
        if (cluster.runningOn(sid).size() > 1) {
            cluster.doubleRuns.add(sid);
        }
    }

    @Override
    public void start(String sid, long token) {
        tokens.put(sid, token);
        start(sid);
    }

    @Override
    public Optional<String> check(Resource resource) {
        return unhealthy.contains(resource.sid()) ? Optional.of("no answer") : obstacle(resource);
    }

    @Override
    public Optional<String> obstacle(Resource resource) {
        return lacksCarrier(resource.sid()) ? Optional.of("no carrier") : Optional.empty();
    }

    private boolean lacksCarrier(String sid) {
        return !hasCarrier && ServiceIds.isAddress(sid);
    }

    @Override
    public Optional<String> inspectLock(String sid) {
        return Optional.ofNullable(staleLocks.get(sid));
    }

    @Override
    public GuestActivity activity(Resource resource, long formerIo) {
        return activity.get();
    }

    @Override
    public boolean isDegraded(String sid) {
        return degraded.contains(sid);
    }

    @Override
    public boolean isRestarting(String sid) {
        return restarting.contains(sid);
    }

    @Override
    public void stop(String sid, OptionalInt timeoutSeconds) {
        lastStopTimeout = timeoutSeconds;
        if (!unstoppable.contains(sid)) {
            running.remove(sid);
        }
    }

    @Override
    public Optional<String> moveRefusal(String sid, String target, boolean live) {
        return refusedTargets.contains(target) ? Optional.of("the node is too old") : Optional.empty();
    }

    @Override
    public boolean move(String sid, String target, boolean live, Map<String, String> options) {
        moveOptions.put(sid, options);
        moves++;
        if (unstoppable.contains(sid) && !live) {
            throw new HaException("it is locked (backup)");
        }
        if (unmovable.contains(sid)) {
            running.removeIf(each -> each.equals(sid) && !(live && ServiceIds.migratesLive(sid)));
            throw new HaException("a local resource is in use");
        }
        rename(PveStore.guestPath(sid, name), PveStore.guestPath(sid, target));
        if (running.remove(sid) && live) {
            cluster.node(target).running.add(sid);
        }
        return true;
    }

    @Override
    public void block(Set<String> unitSids) {
        blocked = unitSids;
    }
}

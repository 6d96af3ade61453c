package org.quorate.ha.daemons.mux;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.ha.StatusVersion;
import org.quorate.ha.daemons.containment.ContainmentCheck;
import org.quorate.ha.daemons.containment.ContainmentWatch;
import org.quorate.ha.daemons.containment.ContainmentWorker;
import org.quorate.ha.daemons.containment.ServiceInspector;
import org.quorate.ha.daemons.guest.GuestStartBarrier;
import org.quorate.ha.lease.Guard;
import org.quorate.ha.lease.GuardConfig;
import org.quorate.ha.lease.GuardHandover;
import org.quorate.ha.lease.GuardRequest;
import org.quorate.ha.lease.GuardStatus;
import org.quorate.ha.lease.GuardedService;
import org.quorate.ha.lease.Heartbeat;
import org.quorate.ha.watchdog.WatchdogClientTable;
import org.quorate.host.systemd.Systemctl;

/** Connects a {@link Guard} to its machine. One thread owns the guard and the device; other threads only queue work for it. */
final class GuardLoop implements Guard.Host {
    /** Heartbeats beyond this number are dropped, as the network might have dropped them. */
    private static final int MAX_WAITING_HEARTBEATS = 1024;

    /**
     * What the loop needs from its process.
     *
     * @param clock the milliseconds of the {@link GuardClock}
     * @param wake ends the owner's wait, from any thread
     * @param mayFeed tells whether all clients of watchdog-mux are alive
     */
    record Surroundings(
            WatchdogDevice device,
            GuardFiles files,
            GuestStartBarrier barrier,
            LongSupplier clock,
            Runnable wake,
            BooleanSupplier mayFeed,
            WatchdogClientTable.Listener log,
            BiConsumer<Guard.Event, String> events) {}

    private final Surroundings around;
    private final Guard guard;
    private final ContainmentWorker worker;
    private final ServiceInspector inspector;
    private final ContainmentWatch watch;
    private final Queue<Heartbeat> heartbeats = new ArrayBlockingQueue<>(MAX_WAITING_HEARTBEATS);
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private @Nullable HeartbeatSocket socket;
    private @Nullable GuardConfig saved;
    private String socketFailure = "";
    private String barrierFailure = "";
    private boolean isMarked;
    private long newestWriter;

    GuardLoop(Surroundings around) {
        this.around = around;
        guard = new Guard(this, around.device().timeouts(), new SecureRandom().nextLong() | 1, now());
        worker = new ContainmentWorker(this::notice);
        watch = new ContainmentWatch(new ContainmentCheck(Systemctl.LOCAL, around.barrier()), this::runCheck);
        inspector =
                new ServiceInspector(Systemctl.LOCAL, reason -> notice("the manager makes no progress, and " + reason));
        isMarked = around.files().isLeased();
    }

    private long now() {
        return around.clock().getAsLong();
    }

    private void notice(String line) {
        around.log().log(Level.NOTICE, line);
    }

    /** Takes up the configuration of the previous process, and its services if it has handed them over. */
    void resume(Optional<GuardHandover> handover) throws IOException {
        around.files().readConfig().ifPresent(config -> handle(new GuardRequest.Configure(config, false)));
        handover.ifPresent(state -> guard.inherit(state, now()));
    }

    Optional<StatusVersion> memory() {
        return guard.memory(now());
    }

    void recall(StatusVersion version) {
        guard.recall(version);
    }

    /** Has the owner handle a request, and waits for it. Any other thread may call this. */
    GuardStatus ask(long connection, GuardRequest request) {
        CompletableFuture<GuardStatus> answer = new CompletableFuture<>();
        post(() -> {
            if (!(request instanceof GuardRequest.Query)) {
                newestWriter = Math.max(newestWriter, connection);
            }
            // The last request of an LRM that has died must not overtake those of its successor.
            answer.complete(
                    connection >= newestWriter || request instanceof GuardRequest.Query ? handle(request) : refusal());
        });
        return answer.join();
    }

    /** No lease has been held since before the boot, so the guard refuses this and changes nothing. */
    private GuardStatus refusal() {
        return guard.handle(new GuardRequest.Run(List.of(), -1), now());
    }

    private void post(Runnable task) {
        tasks.add(task);
        around.wake().run();
    }

    /** Handles what has arrived, feeds the device if that is due, and returns the milliseconds until the next call. */
    long step() {
        for (int left = heartbeats.size(); left > 0; left--) {
            guard.receive(heartbeats.remove(), now());
        }
        for (int left = tasks.size(); left > 0; left--) {
            tasks.remove().run();
        }
        guard.contained()
                .flatMap(contained -> watch.poll(contained, now()))
                .ifPresent(violation -> guard.containAgain(violation, now()));
        long next = guard.tick(now());
        // An LRM under locks has hung or died, and its services still run. The master takes them over when the lock
        // expires, so the device must expire first, however healthy the leases are.
        if (around.mayFeed().getAsBoolean()) {
            feed();
        }
        updateBarrier();
        return Math.max(0, next - now());
    }

    private void runCheck(Runnable check) {
        Thread.ofPlatform().daemon().name("containment-check").start(() -> {
            check.run();
            around.wake().run();
        });
    }

    /** What fails here is tried again in each step. Until then, only the watch keeps a guest from coming back. */
    private void updateBarrier() {
        try {
            around.barrier().set(guard.blockedServices());
            barrierFailure = "";
        } catch (IOException e) {
            if (!barrierFailure.equals(e.toString())) {
                barrierFailure = e.toString();
                notice("cannot change which guests systemd may start: " + e);
            }
        }
    }

    private void feed() {
        OptionalInt timeout = guard.dueFeed(now());
        if (timeout.isEmpty()) {
            return;
        }
        int before = around.device().timeouts().present();
        try {
            around.device().feed(timeout.getAsInt());
        } catch (IOException e) {
            around.log().log(Level.WARNING, "watchdog update failed: " + e.getMessage());
        }
        // The guard derives from the timeout when to stop feeding. If it missed a longer one, even after a failed call,
        // the reset would come after the end of the lease.
        if (around.device().timeouts().present() != before) {
            guard.timeoutSet(around.device().timeouts().present(), now());
        }
    }

    private GuardStatus handle(GuardRequest request) {
        // The marker comes before the services. If the guard crashed without it, a restarted one would feed the device
        // and never contain them.
        if (request instanceof GuardRequest.Run && !mark(true)) {
            return refusal();
        }
        GuardStatus status = guard.handle(
                request instanceof GuardRequest.Configure configure
                        ? new GuardRequest.Configure(withKnownAddresses(configure.config()), configure.mayChangeVotes())
                        : request,
                now());
        mark(guard.phase() != GuardStatus.Phase.IDLE);
        // The LRM may start a guest as soon as it has the answer.
        updateBarrier();
        if (request instanceof GuardRequest.Configure) {
            guard.config().ifPresent(this::apply);
        }
        return status;
    }

    /** A manager that starts while the name service is down knows no addresses. */
    private GuardConfig withKnownAddresses(GuardConfig config) {
        return guard.config()
                .map(former -> config.withRoster(config.self(), config.roster().withAddressesOf(former.roster())))
                .orElse(config);
    }

    /** Returns false if the marker cannot be changed. No service may then come under the lease. */
    private boolean mark(boolean isLeased) {
        boolean promisesReset = isLeased && guard.usesDevice();
        try {
            if (promisesReset != isMarked) {
                around.files().setLeased(promisesReset);
                isMarked = promisesReset;
            }
            return true;
        } catch (IOException e) {
            notice("cannot write to " + around.files().directory() + ": " + e);
            return false;
        }
    }

    /** The LRM repeats the configuration in each round, so what fails here is tried again. */
    private void apply(GuardConfig config) {
        try {
            if (!config.equals(saved)) {
                around.files().writeConfig(config);
                saved = config;
            }
            if (socket != null && !socket.fits(config)) {
                closeSocket();
            }
            if (socket == null) {
                socket = new HeartbeatSocket(config, this::enqueue, this::notice);
                around.log().log(Level.INFO, "exchanging leases on UDP port " + config.port());
            }
            socketFailure = "";
        } catch (IOException e) {
            if (!socketFailure.equals(e.toString())) {
                socketFailure = e.toString();
                notice("cannot exchange leases on UDP port " + config.port() + ": " + e.getMessage());
            }
        }
    }

    private void closeSocket() throws IOException {
        try (HeartbeatSocket _ = socket) {
            socket = null;
        }
    }

    private void enqueue(Heartbeat heartbeat) {
        if (heartbeats.offer(heartbeat)) {
            around.wake().run();
        }
    }

    /** Kills the services that the guard still answers for, and returns whether that is done. */
    boolean retire() {
        boolean isDone = guard.retire(now()) && worker.isIdle();
        mark(guard.phase() != GuardStatus.Phase.IDLE);
        updateBarrier();
        return isDone;
    }

    /** Prepares for an upgrade, and returns whether the successor's files are written. */
    boolean handOver() throws IOException {
        Optional<GuardHandover> handover = guard.handOver(now()).filter(_ -> worker.isIdle());
        if (handover.isPresent()) {
            Optional<GuardConfig> config = guard.config();
            if (config.isPresent()) {
                around.files().writeConfig(config.get());
            }
            around.files().writeHandover(handover.get());
        }
        return handover.isPresent();
    }

    void cancelHandover() {
        guard.cancelHandover();
        try {
            around.files().endUpgrade(false);
        } catch (IOException e) {
            notice("cannot write to " + around.files().directory() + ": " + e);
        }
    }

    @Override
    public void send(int node, Heartbeat heartbeat) {
        if (socket != null) {
            socket.send(node, heartbeat);
        }
    }

    @Override
    public void contain(List<GuardedService> services) {
        watch.reset();
        worker.contain(services, true, guard.usesDevice(), this::workDone);
    }

    @Override
    public void kill(List<GuardedService> services) {
        worker.contain(services, false, guard.usesDevice(), this::workDone);
    }

    private void workDone(Set<String> leftPaused) {
        post(() -> guard.workDone(leftPaused));
    }

    @Override
    public void resume(List<GuardedService> services) {
        worker.resume(services);
    }

    @Override
    public void inspect(List<GuardedService> services) {
        inspector.inspect(services, () -> post(() -> guard.servicesRun(now())));
    }

    @Override
    public void report(Guard.Event event, String text) {
        around.events()
                .accept(
                        event,
                        event == Guard.Event.FEEDING_STOPPED ? text + " The reason: " + worker.obstacle() + "." : text);
    }
}

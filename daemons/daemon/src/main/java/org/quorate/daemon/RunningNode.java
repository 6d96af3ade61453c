package org.quorate.daemon;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogSubsystem;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.reading.ConfigurationResult;
import org.quorate.config.reading.RunningConfiguration;
import org.quorate.daemon.control.ControlBackend;
import org.quorate.daemon.control.ControlServer;
import org.quorate.daemon.control.DaemonInfo;
import org.quorate.daemon.log.LogSinks;
import org.quorate.engine.Node;
import org.quorate.engine.NodeDependencies;
import org.quorate.engine.PersistentNodeState;
import org.quorate.engine.recording.FlightRecorder;
import org.quorate.engine.recording.RecordingHostEnvironment;
import org.quorate.ipc.libqb.EpollDescriptorPoller;
import org.quorate.posix.PosixException;
import org.quorate.posix.event.Epoll;
import org.quorate.posix.event.ProcessSignal;
import org.quorate.posix.event.SignalReceiver;
import org.quorate.posix.local.SystemdNotify;
import org.quorate.runtime.EventLoopTaskQueue;
import org.quorate.runtime.ForwardingLinkSocketListener;
import org.quorate.runtime.MonotonicClock;
import org.quorate.runtime.NodeEventLoop;
import org.quorate.runtime.SlowClientBackpressure;
import org.quorate.runtime.host.NodeStateWriter;
import org.quorate.runtime.host.ReloadSource;
import org.quorate.runtime.host.SecureRandomSource;
import org.quorate.runtime.host.TimeLimitedHostEnvironment;
import org.quorate.runtime.ipc.ServiceIpcServers;
import org.quorate.runtime.net.LinkSockets;

/**
 * Assembles and runs a node with everything that connects it to this machine, from the link sockets to the control
 * socket.
 */
final class RunningNode implements AutoCloseable {
    private static final int MAX_EPOLL_EVENTS = 64;

    /** The key that corosync-blackbox sets to request a dump. */
    private static final String BLACK_BOX = "runtime.blackbox.dump_flight_data";

    private final LogSinks log;
    private final Epoll epoll;
    private final EventLoopTaskQueue requests;
    private final LinkSockets sockets;
    private final DaemonNodeOutputs outputs;
    private final NodeEventLoop loop;
    private final SystemdNotify systemd;
    private final ServiceIpcServers clients;
    private final @Nullable ControlServer control;
    private final FlightRecordingWriter recordings;

    private RunningNode(
            LogSinks log,
            Epoll epoll,
            EventLoopTaskQueue requests,
            LinkSockets sockets,
            DaemonNodeOutputs outputs,
            NodeEventLoop loop,
            SystemdNotify systemd,
            ServiceIpcServers clients,
            @Nullable ControlServer control,
            FlightRecordingWriter recordings) {
        this.log = log;
        this.epoll = epoll;
        this.requests = requests;
        this.sockets = sockets;
        this.outputs = outputs;
        this.loop = loop;
        this.systemd = systemd;
        this.clients = clients;
        this.control = control;
        this.recordings = recordings;
    }

    static RunningNode create(
            DaemonOptions options,
            ConfigurationResult.Accepted accepted,
            RecordingHostEnvironment machine,
            TimeLimitedHostEnvironment limiter,
            NodeStateWriter state,
            LogSinks log,
            SignalReceiver signals,
            @Nullable ExitWatcher exitWatcher,
            Runnable afterStart)
            throws IOException {
        RunningConfiguration running = accepted.configuration();
        PersistentNodeState stored = state.loaded();
        Epoll epoll = new Epoll(MAX_EPOLL_EVENTS);
        EpollDescriptorPoller readiness = new EpollDescriptorPoller(epoll);
        EventLoopTaskQueue requests = new EventLoopTaskQueue(readiness);
        ForwardingLinkSocketListener linkEvents = new ForwardingLinkSocketListener();
        LinkSockets sockets = new LinkSockets(epoll, log, linkEvents);
        SystemdNotify systemd = SystemdNotify.fromEnvironment();
        DaemonNodeOutputs outputs = new DaemonNodeOutputs(
                log,
                state,
                sockets,
                systemd,
                exitWatcher,
                new ReloadSource(options.configurationFile(), machine, limiter),
                accepted.map(),
                running,
                afterStart);
        MonotonicClock clock = new MonotonicClock();
        FlightRecorder recorder = recorder(options, accepted, stored, machine, clock, log);
        NodeDependencies surroundings = NodeDependencies.of(new SecureRandomSource(), outputs);
        Node node = new Node(
                running.cluster(),
                accepted.map(),
                stored,
                recorder == null ? surroundings : recorder.around(surroundings));
        FlightRecordingWriter recordings = new FlightRecordingWriter(
                recorder,
                new RecordingFiles(state.directory().path(), running.cluster().localNodeId()),
                log);
        accepted.map().track(BLACK_BOX, false, (event, key, now, old) -> {
            if (event == Cmap.Event.MODIFIED) {
                recordings.requestBetweenInputs(BLACK_BOX);
            }
        });
        DaemonNodeOperations operations =
                new DaemonNodeOperations(node, outputs, sockets, log, clock, options.simulatedFaults(), recordings);
        ServiceIpcServers clients = new ServiceIpcServers(
                readiness, node, clock::nanos, log, running.system().ipcType(), options.clientSockets());
        outputs.connect(clients);
        readiness.add(signals.fd(), Epoll.IN, conditions -> onSignals(signals.drain(), node, clock, log, recordings));
        SlowClientBackpressure pace = new SlowClientBackpressure(node, List.of(clients));
        NodeEventLoop loop = new NodeEventLoop(
                epoll,
                readiness,
                node,
                sockets,
                clock,
                List.of(
                        operations,
                        clients,
                        pace,
                        outputs.stallAttribution(),
                        new HeapShrinkerHook(),
                        new TokenRotationSampler(node::stats, log::remember)));
        linkEvents.connect(loop);
        DaemonInfo info = new DaemonInfo(
                DaemonVersion.PRODUCT,
                ProcessHandle.current().pid(),
                running.cluster().localNodeId(),
                options.configurationFile(),
                options.simulatedFaults());
        ControlServer control =
                startControl(Path.of(options.controlSocket()), new Backend(info, requests, operations), log);
        if (control != null) {
            pace.follow(control);
        }
        return new RunningNode(log, epoll, requests, sockets, outputs, loop, systemd, clients, control, recordings);
    }

    private static void onSignals(
            Set<ProcessSignal> came, Node node, MonotonicClock clock, LogSinks log, FlightRecordingWriter recordings) {
        if (came.contains(ProcessSignal.TERMINATE) || came.contains(ProcessSignal.INTERRUPT)) {
            node.shutDown(clock.nanos());
        }
        if (came.contains(ProcessSignal.HANGUP)) {
            log.reopen();
        }
        if (came.contains(ProcessSignal.USER_2)) {
            recordings.write("SIGUSR2");
        }
    }

    private static @Nullable FlightRecorder recorder(
            DaemonOptions options,
            ConfigurationResult.Accepted accepted,
            PersistentNodeState stored,
            RecordingHostEnvironment machine,
            MonotonicClock clock,
            LogSinks log) {
        RecorderMemorySetting size = RecorderMemorySetting.of(accepted.map());
        if (size.remark() != null) {
            log.log(LogSubsystem.MAIN, Level.WARNING, "%s", size.remark());
        }
        return size.bytes() == 0
                ? null
                : new FlightRecorder(
                        DaemonVersion.PRODUCT,
                        accepted.configuration().cluster().localNodeId(),
                        options.configurationFile(),
                        stored,
                        machine,
                        size.bytes(),
                        System.currentTimeMillis(),
                        clock.nanos());
    }

    private static @Nullable ControlServer startControl(Path socket, ControlBackend backend, LogSinks log) {
        try {
            Path directory = socket.toAbsolutePath().getParent();
            if (directory != null) {
                Files.createDirectories(directory);
            }
            return ControlServer.start(socket, backend);
        } catch (IOException e) {
            log.log(
                    LogSubsystem.MAIN,
                    Level.ERROR,
                    "Tools cannot reach this node, because its control socket %s cannot be created: %s",
                    socket.toString(),
                    e.toString());
            return null;
        }
    }

    /** Runs the node until it exits, and returns the exit status. */
    int run() throws PosixException {
        systemd.feedWatchdog(
                requests::submit,
                e -> log.log(
                        LogSubsystem.MAIN,
                        Level.WARNING,
                        "Could not send the watchdog keep-alive to systemd: %s",
                        e.errnoText()));
        try {
            loop.run();
        } catch (PosixException | RuntimeException e) {
            recordings.writeLast("the daemon's loop failed: " + e);
            throw e;
        }
        if (outputs.exitStatus() != ExitStatus.NORMAL) {
            recordings.writeLast("the node exited with status " + outputs.exitStatus() + " at " + outputs.exitPlace());
        }
        try {
            systemd.stopping();
        } catch (PosixException e) {
            log.log(LogSubsystem.MAIN, Level.DEBUG, "Could not notify systemd of the shutdown: %s", e.errnoText());
        }
        return outputs.exitStatus();
    }

    /** Returns the location at which the node exited abnormally. */
    String exitPlace() {
        return outputs.exitPlace();
    }

    @Override
    public void close() throws IOException {
        if (control != null) {
            control.close();
        }
        clients.close();
        requests.close();
        sockets.close();
        epoll.close();
    }

    private record Backend(DaemonInfo info, EventLoopTaskQueue requests, DaemonNodeOperations operations)
            implements ControlBackend {
        /** Tests raise the timeout, because their daemons start without an AOT cache on a busy machine. */
        private static final long NODE_TIMEOUT_MS = Long.getLong("org.quorate.control.nodeTimeoutMs", 500);

        @Override
        public long nodeTimeoutMs() {
            return NODE_TIMEOUT_MS;
        }

        @Override
        public boolean submit(Task task) {
            return requests.submit(() -> task.run(operations));
        }
    }
}

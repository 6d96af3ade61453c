package org.quorate.embedded;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.config.host.HostEnvironment;
import org.quorate.config.reading.ConfigurationResult;
import org.quorate.config.reading.IneffectiveSettingWarnings;
import org.quorate.engine.Node;
import org.quorate.engine.NodeDependencies;
import org.quorate.ipc.libqb.EpollDescriptorPoller;
import org.quorate.posix.PosixException;
import org.quorate.posix.event.Epoll;
import org.quorate.runtime.EventLoopTaskQueue;
import org.quorate.runtime.ForwardingLinkSocketListener;
import org.quorate.runtime.MonotonicClock;
import org.quorate.runtime.NodeEventLoop;
import org.quorate.runtime.SlowClientBackpressure;
import org.quorate.runtime.host.LastRingFile;
import org.quorate.runtime.host.NodeStateWriter;
import org.quorate.runtime.host.ReloadSource;
import org.quorate.runtime.host.SecureRandomSource;
import org.quorate.runtime.host.StateDirectory;
import org.quorate.runtime.host.TimeLimitedHostEnvironment;
import org.quorate.runtime.ipc.InProcessSessions;
import org.quorate.runtime.net.LinkSockets;

/** The thread that runs an embedded node from start to stop, together with all of the node's resources. */
final class EmbeddedNodeThread {
    private static final int MAX_EPOLL_EVENTS = 64;
    /** The exit status of a daemon whose event loop fails. */
    private static final int LOOP_FAILED_STATUS = 15;

    private final int nodeId;
    private final Node node;
    private final MonotonicClock clock;
    private final EventLoopTaskQueue queue;
    private final EmbeddedClientRegistry clients;
    private final EmbeddedNodeOutputs outputs;
    private final NodeEventLoop loop;
    private final Slf4jLog log;
    private final Deque<AutoCloseable> resources;
    private final CompletableFuture<NodeEnd> end = new CompletableFuture<>();

    private EmbeddedNodeThread(
            int nodeId,
            Node node,
            MonotonicClock clock,
            EventLoopTaskQueue queue,
            EmbeddedClientRegistry clients,
            EmbeddedNodeOutputs outputs,
            NodeEventLoop loop,
            Slf4jLog log,
            Deque<AutoCloseable> resources) {
        this.nodeId = nodeId;
        this.node = node;
        this.clock = clock;
        this.queue = queue;
        this.clients = clients;
        this.outputs = outputs;
        this.loop = loop;
        this.log = log;
        this.resources = resources;
    }

    /**
     * Creates the node and starts its thread.
     *
     * @param file the path from which the configuration was read, which a reload reads again
     */
    static EmbeddedNodeThread start(
            ConfigurationResult.Accepted accepted,
            HostEnvironment machine,
            String file,
            Path directory,
            EventBacklogLimits limits)
            throws IOException {
        Deque<AutoCloseable> resources = new ArrayDeque<>();
        boolean done = false;
        try {
            resources.push(StateDirectoryLock.take(directory));
            StateDirectory state = new StateDirectory(
                    directory, accepted.configuration().cluster().localNodeId());
            EmbeddedNodeThread made = make(accepted, machine, file, state, limits, resources);
            Thread.ofPlatform().name("quorate-node").daemon().start(made::run);
            JitCompilerDirective.add();
            done = true;
            return made;
        } finally {
            if (!done) {
                release(resources, Log.NONE);
            }
        }
    }

    private static EmbeddedNodeThread make(
            ConfigurationResult.Accepted accepted,
            HostEnvironment machine,
            String file,
            StateDirectory directory,
            EventBacklogLimits limits,
            Deque<AutoCloseable> resources)
            throws IOException {
        Slf4jLog log = opened(resources, new Slf4jLog());
        NodeStateWriter state =
                opened(resources, new NodeStateWriter(directory, LastRingFile.none(), log, Runnable::run));
        TimeLimitedHostEnvironment host = opened(resources, new TimeLimitedHostEnvironment(machine));
        Epoll epoll = opened(resources, new Epoll(MAX_EPOLL_EVENTS));
        EpollDescriptorPoller readiness = new EpollDescriptorPoller(epoll);
        EventLoopTaskQueue queue = opened(resources, new EventLoopTaskQueue(readiness));
        ForwardingLinkSocketListener linkEvents = new ForwardingLinkSocketListener();
        LinkSockets sockets = opened(resources, new LinkSockets(epoll, log, linkEvents));
        MonotonicClock clock = new MonotonicClock();
        EmbeddedNodeOutputs outputs =
                new EmbeddedNodeOutputs(log, state, sockets, new ReloadSource(file, host, host), accepted);
        Node node = new Node(
                accepted.configuration().cluster(),
                accepted.map(),
                state.loaded(),
                NodeDependencies.of(new SecureRandomSource(), outputs));
        EmbeddedClientRegistry clients =
                new EmbeddedClientRegistry(queue, new InProcessSessions(node, clock::nanos, log), limits, log);
        outputs.connect(clients);
        NodeEventLoop loop = new NodeEventLoop(
                epoll,
                readiness,
                node,
                sockets,
                clock,
                List.of(clients, new SlowClientBackpressure(node, List.of(clients))));
        linkEvents.connect(loop);
        Stream.concat(
                        accepted.notices().stream(),
                        IneffectiveSettingWarnings.of(
                                accepted.map(), accepted.configuration().cluster())
                                .stream())
                .forEach(notice -> log.log(notice.subsystem(), notice.level(), "%s", notice.text()));
        return new EmbeddedNodeThread(
                accepted.configuration().cluster().localNodeId(),
                node,
                clock,
                queue,
                clients,
                outputs,
                loop,
                log,
                resources);
    }

    /** Registers a resource. Resources are closed in reverse order. */
    private static <T extends AutoCloseable> T opened(Deque<AutoCloseable> resources, T made) {
        resources.push(made);
        return made;
    }

    int nodeId() {
        return nodeId;
    }

    EmbeddedClientRegistry clients() {
        return clients;
    }

    CompletableFuture<NodeEnd> end() {
        return end;
    }

    /** Asks the node to shut down. Any thread may call this. */
    void shutDown() {
        boolean _ = clients.submit(() -> node.shutDown(clock.nanos()));
    }

    private void run() {
        NodeEnd how;
        try {
            loop.run();
            how = outputs.exitStatus() == 0
                    ? new NodeEnd(0, "")
                    : new NodeEnd(
                            outputs.exitStatus(),
                            "the node stopped with status " + outputs.exitStatus() + " at " + outputs.exitPlace()
                                    + "; see its log for the reason");
        } catch (PosixException | RuntimeException | Error e) {
            log.log(LogSubsystem.MAIN, Level.EMERG, "The node's event loop failed: %s", e.toString());
            how = new NodeEnd(LOOP_FAILED_STATUS, "the node's event loop failed: " + e);
        }
        try {
            clients.close();
            queue.close();
            queue.runRest();
        } catch (RuntimeException | Error e) {
            log.log(
                    LogSubsystem.MAIN,
                    Level.ERROR,
                    "Cannot notify clients that the node has stopped: %s",
                    e.toString());
        } finally {
            release(resources, log);
            end.complete(how);
        }
    }

    private static void release(Deque<AutoCloseable> resources, Log log) {
        for (AutoCloseable resource : resources) {
            try {
                resource.close();
            } catch (Exception e) {
                log.log(
                        LogSubsystem.MAIN,
                        Level.WARNING,
                        "Cannot release a resource of the stopped node: %s",
                        e.toString());
            }
        }
    }
}

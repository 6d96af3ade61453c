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
import org.quorate.base.log.Subsystem;
import org.quorate.config.host.HostEnvironment;
import org.quorate.config.reading.ConfigurationRemarks;
import org.quorate.config.reading.ConfigurationResult;
import org.quorate.engine.Node;
import org.quorate.engine.NodeSurroundings;
import org.quorate.engine.StoredState;
import org.quorate.ipc.libqb.EpollReadiness;
import org.quorate.posix.PosixException;
import org.quorate.posix.event.Epoll;
import org.quorate.runtime.LateLinkEvents;
import org.quorate.runtime.MonotonicClock;
import org.quorate.runtime.NodeLoop;
import org.quorate.runtime.ReadingPace;
import org.quorate.runtime.RequestQueue;
import org.quorate.runtime.host.SecureRandomSource;
import org.quorate.runtime.host.StateDirectory;
import org.quorate.runtime.ipc.InProcessSessions;
import org.quorate.runtime.net.LinkSockets;

/** The thread that runs an embedded node from start to stop, together with all of the node's resources. */
final class NodeThread {
    private static final int MAX_EPOLL_EVENTS = 64;
    /** The exit status of a daemon whose event loop fails. */
    private static final int LOOP_FAILED_STATUS = 15;

    private final int nodeId;
    private final Node node;
    private final MonotonicClock clock;
    private final RequestQueue queue;
    private final EmbeddedClients clients;
    private final EmbeddedOutputs outputs;
    private final NodeLoop loop;
    private final Slf4jLog log;
    private final Deque<AutoCloseable> resources;
    private final CompletableFuture<NodeEnd> end = new CompletableFuture<>();

    private NodeThread(
            int nodeId,
            Node node,
            MonotonicClock clock,
            RequestQueue queue,
            EmbeddedClients clients,
            EmbeddedOutputs outputs,
            NodeLoop loop,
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
    static NodeThread start(
            ConfigurationResult.Accepted accepted,
            HostEnvironment machine,
            String file,
            Path directory,
            ClientLimits limits)
            throws IOException {
        Deque<AutoCloseable> resources = new ArrayDeque<>();
        boolean done = false;
        try {
            resources.push(StateLock.take(directory));
            StateDirectory state = new StateDirectory(
                    directory, accepted.configuration().cluster().localNodeId());
            NodeThread made = make(accepted, machine, file, state, state.load(), limits, resources);
            Thread.ofPlatform().name("quorate-node").daemon().start(made::run);
            CompilerDirective.add();
            done = true;
            return made;
        } finally {
            if (!done) {
                release(resources, Log.NONE);
            }
        }
    }

    private static NodeThread make(
            ConfigurationResult.Accepted accepted,
            HostEnvironment machine,
            String file,
            StateDirectory state,
            StoredState stored,
            ClientLimits limits,
            Deque<AutoCloseable> resources)
            throws PosixException {
        Slf4jLog log = opened(resources, new Slf4jLog());
        Epoll epoll = opened(resources, new Epoll(MAX_EPOLL_EVENTS));
        EpollReadiness readiness = new EpollReadiness(epoll);
        RequestQueue queue = opened(resources, new RequestQueue(readiness));
        LateLinkEvents linkEvents = new LateLinkEvents();
        LinkSockets sockets = opened(resources, new LinkSockets(epoll, log, linkEvents));
        MonotonicClock clock = new MonotonicClock();
        EmbeddedOutputs outputs = new EmbeddedOutputs(log, state, sockets, file, machine, accepted);
        Node node = new Node(
                accepted.configuration().cluster(),
                accepted.map(),
                stored,
                NodeSurroundings.of(new SecureRandomSource(), outputs));
        EmbeddedClients clients =
                new EmbeddedClients(queue, new InProcessSessions(node, clock::nanos, log), limits, log);
        outputs.connect(clients);
        NodeLoop loop = new NodeLoop(
                epoll, readiness, node, sockets, clock, List.of(clients, new ReadingPace(node, List.of(clients))));
        linkEvents.connect(loop);
        Stream.concat(
                        accepted.notices().stream(),
                        ConfigurationRemarks.of(
                                accepted.map(), accepted.configuration().cluster())
                                .stream())
                .forEach(notice -> log.log(notice.subsystem(), notice.level(), "%s", notice.text()));
        return new NodeThread(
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

    EmbeddedClients clients() {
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
            log.log(Subsystem.MAIN, Level.EMERG, "The node's event loop failed: %s", e.toString());
            how = new NodeEnd(LOOP_FAILED_STATUS, "the node's event loop failed: " + e);
        }
        try {
            clients.close();
            queue.close();
            queue.runRest();
        } catch (RuntimeException | Error e) {
            log.log(Subsystem.MAIN, Level.ERROR, "Cannot notify clients that the node has stopped: %s", e.toString());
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
                        Subsystem.MAIN,
                        Level.WARNING,
                        "Cannot release a resource of the stopped node: %s",
                        e.toString());
            }
        }
    }
}

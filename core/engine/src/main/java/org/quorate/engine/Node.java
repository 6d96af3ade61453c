package org.quorate.engine;

import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.base.RandomSource;
import org.quorate.base.StatusCode;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogSubsystem;
import org.quorate.base.time.Timer;
import org.quorate.base.time.TimerQueue;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.LinkParameters;
import org.quorate.config.Transport;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.error.ConfigurationError;
import org.quorate.config.error.ErrorCode;
import org.quorate.knet.DatagramSender;
import org.quorate.knet.HostStatus;
import org.quorate.knet.Knet;
import org.quorate.knet.SendError;
import org.quorate.services.ServiceEngines;
import org.quorate.services.ServiceStartResult;
import org.quorate.services.cfg.ShutdownNegotiation;
import org.quorate.services.framework.MemberLeases;
import org.quorate.services.framework.ServiceId;
import org.quorate.services.votequorum.QuorumDevice;
import org.quorate.totem.RingObserver;
import org.quorate.totem.SendQueueLevel;
import org.quorate.totem.Totem;
import org.quorate.totem.TotemState;

/**
 * One cluster node as a deterministic state machine. Its inputs are datagrams, timer expirations and client requests.
 * Its outputs, through {@link NodeOutputs}, are datagrams, records to store, log lines and events. It reads no clock,
 * opens no socket and starts no thread. The same inputs with the same random source give the same outputs, byte for
 * byte.
 *
 * <p>A node is confined to one thread. Every input carries the time at which it happens, in ns on a monotonic clock
 * that is never negative. Time that goes backward is ignored. Callers must query {@link #nextDeadlineNanos()} again
 * after every input.
 *
 * <p>An internal exception means that an invariant is violated. The node then stops immediately and logs the location,
 * because a dead node is safe and an incorrect one is not.
 */
public final class Node {
    /** The delay between the start and the configuration of the links (spec 10 §12.2). */
    private static final long LINKS_DELAY_NANOS = 100_000_000;

    private static final int FATAL_STATUS = 15;

    private final NodeOutputs outputs;
    private final InputRecorder recorder;
    private final Cmap cmap;
    private final TimerQueue timers = new TimerQueue();
    private final NodeLog log;
    private final ConfiguredAddresses addresses;
    private final SchedulingStallHistory schedulingGaps = new SchedulingStallHistory();
    private final RingNetwork network;
    private final Totem totem;
    private final ServiceEngines services;
    private final ConfigurationApplier configurationApplier;
    private final GracefulShutdown gracefulShutdown;
    private final CpgClients cpgClients;
    private final StatsMap stats;
    private final NodeStatusReporter reports;
    private final Timer linksTimer;
    private final LoopbackMessagePump loopbackMessagePump;
    private final @Nullable ExitNoticeRefresher exitNotice;
    private boolean started;
    private boolean over;
    private @Nullable ConfigurationError startError;

    /**
     * Creates a node whose inputs are not recorded.
     *
     * @param configuration a validated and {@linkplain #unsupported supported} configuration
     * @param cmap all keys of the same file; the node adds the runtime keys
     * @throws IllegalArgumentException if the configuration is not supported
     */
    public Node(
            ClusterConfiguration configuration,
            Cmap cmap,
            PersistentNodeState stored,
            RandomSource random,
            NodeOutputs outputs) {
        this(configuration, cmap, stored, NodeDependencies.of(random, outputs));
    }

    /**
     * Creates a node.
     *
     * @param configuration a validated and {@linkplain #unsupported supported} configuration
     * @param cmap all keys of the same file; the node adds the runtime keys
     * @throws IllegalArgumentException if the configuration is not supported
     */
    public Node(
            ClusterConfiguration configuration, Cmap cmap, PersistentNodeState stored, NodeDependencies surroundings) {
        ConfigurationError unsupported = unsupported(configuration);
        if (unsupported != null) {
            throw new IllegalArgumentException(unsupported.text());
        }
        RandomSource random = surroundings.random();
        outputs = surroundings.outputs();
        recorder = surroundings.recorder();
        this.cmap = cmap;
        int nodeId = configuration.localNodeId();
        log = new NodeLog(timers, outputs);
        addresses = new ConfiguredAddresses(configuration);
        TotemToServicesAdapter delivery = new TotemToServicesAdapter(outputs);
        KnetToTotemAdapter links = new KnetToTotemAdapter(outputs);
        Transport transport = configuration.transport();
        SendFailureReporter failures = new SendFailureReporter(timers, log);
        UdpNetwork udp = transport == Transport.KNET
                ? null
                : new UdpNetwork(nodeId, transport == Transport.UDP, outputs, timers, log, failures);
        network = udp != null
                ? udp
                : new KnetNetwork(
                        new Knet(
                                nodeId,
                                timers,
                                log,
                                random,
                                surroundings.protection(),
                                surroundings.codecs(),
                                outputs,
                                links),
                        failures);
        totem = new Totem(
                nodeId,
                configuration.totem(),
                stored.ringSequence(),
                timers,
                log,
                random,
                network.transport(),
                outputs::storeRingSequence,
                delivery);
        links.connect(totem);
        exitNotice = network instanceof KnetNetwork knet ? new ExitNoticeRefresher(knet, totem, random, outputs) : null;
        if (udp != null) {
            udp.connect(totem);
        }
        configurationApplier = new ConfigurationApplier(configuration, cmap, network, totem, addresses, outputs, log);
        gracefulShutdown = new GracefulShutdown(timers, totem, this::leave);
        KnetLeases leases = network instanceof KnetNetwork knet ? new KnetLeases(knet.leases(), totem) : null;
        NodeServiceHost host = new NodeServiceHost(
                stored,
                totem,
                network,
                leases == null ? MemberLeases.NONE : leases,
                outputs,
                configurationApplier,
                gracefulShutdown,
                this::exit);
        services = new ServiceEngines(nodeId, cmap, addresses, timers, log, totem, host, allowsUnsafeQuorum(cmap));
        if (leases != null) {
            leases.connect(services.votequorum().lease());
        }
        delivery.connect(services, gracefulShutdown);
        gracefulShutdown.connect(services);
        services.quorum().addInternalListener((view, quorate, ringId) -> {
            // A node may have enough votes as soon as it starts, but subscribers are not notified before there is a
            // ring.
            if (view.length > 0) {
                outputs.event(new NodeEvent.QuorumChanged(
                        ringId, quorate, Arrays.stream(view).boxed().toList()));
            }
        });
        services.votequorum().addCountListener(() -> outputs.event(new NodeEvent.VotesCounted()));
        cpgClients = new CpgClients(services.cpg(), services.gate(), outputs);
        stats = new StatsMap(network, totem, schedulingGaps);
        reports = new NodeStatusReporter(nodeId, configurationApplier, cmap, addresses, network, services);
        linksTimer = timers.create("configure links", this::configureLinks);
        loopbackMessagePump = new LoopbackMessagePump(timers, log, () -> !over && totem.runLocal());
    }

    /** Returns an error if a valid configuration requires something that a node cannot do, otherwise {@code null}. */
    public static @Nullable ConfigurationError unsupported(ClusterConfiguration configuration) {
        for (LinkParameters link : configuration.knet().links()) {
            if (link.sctp()) {
                return ConfigurationError.of(
                        ErrorCode.UNSUPPORTED_KNET_TRANSPORT,
                        "totem.interface.knet_transport: sctp of link " + link.link() + " is not supported; use udp");
            }
        }
        return null;
    }

    /**
     * Returns whether the configuration explicitly allows unsafe quorum options. The reader has already rejected an
     * unsafe one that does not, and one that does must not be rejected by the services.
     */
    private static boolean allowsUnsafeQuorum(Cmap cmap) {
        return "yes".equals(cmap.getString("quorum.allow_unsafe_two_node"))
                || "yes".equals(cmap.getString("quorum.allow_unsafe_auto_tie_breaker"));
    }

    // ---- Lifecycle

    /**
     * Registers the single observer that sees the ring's packets as this node sends and delivers them. It does not
     * affect the node.
     */
    public void observeRing(RingObserver observer) {
        totem.observe(observer);
    }

    /** Starts the services, the timers and, 100 ms later, the links. It may only be called once. */
    public void start(long nowNanos) {
        if (started) {
            throw new IllegalStateException("a node can only be started once");
        }
        started = true;
        timers.setNow(nowNanos);
        recorder.input(timers.nowNanos(), new NodeInput.Start());
        try {
            Transport transport = configuration().transport();
            log.log(LogSubsystem.TOTEM, Level.NOTICE, "Initializing transport (%s).", transport.title());
            if (transport == Transport.KNET) {
                log.log(LogSubsystem.TOTEM, Level.INFO, "totemknet initialized");
            }
            network.initialise(configuration());
            configurationApplier.watchTotemKeys();
            switch (services.start()) {
                case ServiceStartResult.Started _ -> linksTimer.start(LINKS_DELAY_NANOS);
                case ServiceStartResult.Failed failed -> {
                    startError = failed.error();
                    exit(failed.exitStatus(), "service.c:356");
                }
            }
        } catch (RuntimeException | Error e) {
            stopBroken("the start", e);
        } finally {
            recorder.handled();
        }
    }

    private void configureLinks() {
        configurationApplier.configureLinks();
        if (exitNotice != null) {
            exitNotice.start();
        }
        totem.start();
    }

    /**
     * Shuts down cleanly after a signal. The node unloads its services, sends a leave message and then calls
     * {@link NodeOutputs#exit} with status 0.
     */
    public void shutDown(long nowNanos) {
        if (begin(nowNanos) && !gracefulShutdown.hasBegun()) {
            recorder.input(timers.nowNanos(), new NodeInput.ShutDown());
            try {
                log.log(LogSubsystem.MAIN, Level.NOTICE, "Node was shut down by a signal");
                gracefulShutdown.begin(0);
                finishInput();
            } catch (RuntimeException | Error e) {
                stopBroken("a signal", e);
            } finally {
                recorder.handled();
            }
        }
    }

    private void leave(int status) {
        totem.leave();
        if (exitNotice != null) {
            exitNotice.stop();
        }
        network.stop();
        exit(status, "");
    }

    private void exit(int status, String where) {
        if (!over) {
            over = true;
            outputs.exit(status, where);
        }
    }

    /** Returns why a service rejected the configuration during the start, or {@code null} if none did. */
    public @Nullable ConfigurationError startError() {
        return startError;
    }

    /** Returns whether the node has called {@link NodeOutputs#exit}. From then on it ignores all inputs. */
    public boolean hasExited() {
        return over;
    }

    /** Returns when {@link #onTimers} must be called next, in ns, or {@link Long#MAX_VALUE} if no timer is running. */
    public long nextDeadlineNanos() {
        return over ? TimerQueue.NEVER : timers.nextDeadlineNanos();
    }

    // ---- Network inputs

    /**
     * Handles a received datagram. The buffer may be reused when the call returns.
     *
     * @param link the link whose socket received the datagram
     */
    public void onDatagram(long nowNanos, int link, IpAddress source, int port, byte[] buffer, int offset, int length) {
        if (begin(nowNanos)) {
            recorder.datagram(timers.nowNanos(), link, source, port, buffer, offset, length);
            try {
                network.onDatagram(link, source, port, buffer, offset, length);
                finishInput();
            } catch (RuntimeException | Error e) {
                stopBroken("a datagram of " + length + " bytes from " + source + " on link " + link, e);
            } finally {
                recorder.handled();
            }
        }
    }

    /**
     * Expires all timers that are due at this time. Timers that are armed during the call expire in a later input, even
     * if they are due immediately.
     */
    public void onTimers(long nowNanos) {
        if (begin(nowNanos) && timers.nextDeadlineNanos() <= timers.nowNanos()) {
            recorder.timers(timers.nowNanos());
            try {
                while (!over && timers.expireNext()) {
                    finishInput();
                }
            } catch (RuntimeException | Error e) {
                stopBroken("a timer", e);
            } finally {
                recorder.handled();
            }
        }
    }

    /**
     * Handles the kernel's refusal to send a datagram.
     *
     * @param hostId the destination, or {@link DatagramSender#GROUP} if the datagram was for all nodes
     * @param kernelMtu the MTU from the error queue in bytes, including the IP header; 0 if unknown
     * @param lost the number of messages that were not sent; 0 if the kernel only added details about an earlier error
     */
    public void onSendError(long nowNanos, int link, int hostId, SendError kind, int kernelMtu, int lost) {
        if (begin(nowNanos)) {
            recorder.input(timers.nowNanos(), new NodeInput.SendRefused(link, hostId, kind, kernelMtu, lost));
            try {
                network.onSendError(link, hostId, kind, kernelMtu, lost);
                finishInput();
            } catch (RuntimeException | Error e) {
                stopBroken("a send error", e);
            } finally {
                recorder.handled();
            }
        }
    }

    /**
     * Handles an ICMP error that means that the peer is unreachable (spec 10 §11.2).
     *
     * @param destination the destination of the datagram that caused the error
     * @param offender the sender of the error
     * @param text the description of the errno
     */
    public void onPeerError(long nowNanos, int link, IpAddress destination, IpAddress offender, String text) {
        if (begin(nowNanos)) {
            recorder.input(timers.nowNanos(), new NodeInput.PeerError(link, destination, offender, text));
            try {
                network.onPeerError(link, destination, offender, text);
                finishInput();
            } catch (RuntimeException | Error e) {
                stopBroken("an ICMP error", e);
            } finally {
                recorder.handled();
            }
        }
    }

    /**
     * Handles a stall: the thread that runs this node was not scheduled when it should have been (spec 50 §22.7).
     *
     * @param epochMillis the wall-clock time, for the log and the statistics
     * @param gapNanos the time between two runs
     * @param thresholdNanos the longest gap that is tolerated
     */
    public void onSchedulingGap(long nowNanos, long epochMillis, long gapNanos, long thresholdNanos) {
        if (begin(nowNanos)) {
            recorder.input(timers.nowNanos(), new NodeInput.SchedulingGap(epochMillis, gapNanos, thresholdNanos));
            schedulingGaps.add(epochMillis, gapNanos);
            log.log(
                    EventData.of(EventCode.STALLED).withAmount(gapNanos / 1_000_000),
                    LogSubsystem.MAIN,
                    Level.WARNING,
                    "Corosync main process was not scheduled (@%d) for %.4f ms (threshold is %.4f ms). "
                            + "Consider token timeout increase.",
                    epochMillis,
                    gapNanos / 1e6,
                    thresholdNanos / 1e6);
            recorder.handled();
        }
    }

    /**
     * Sets how much of the traffic that the ring's window allows the clients of this node can consume. The other
     * members are throttled to that share.
     *
     * @param percent the share, from 0 to 100; it is initially 100
     */
    public void openWindow(long nowNanos, int percent) {
        if (begin(nowNanos)) {
            recorder.input(timers.nowNanos(), new NodeInput.OpenWindow(percent));
            try {
                totem.openWindow(percent);
                finishInput();
            } catch (RuntimeException | Error e) {
                stopBroken("a change of the window", e);
            } finally {
                recorder.handled();
            }
        }
    }

    // ---- Requests from clients and tools. The answer is the return value unless stated otherwise.

    /** The answer to a request when the node has exited or is stopping. */
    private static final StatusCode GONE = StatusCode.LIBRARY;

    /** Sets the expected votes. Returns {@link StatusCode#BAD_HANDLE} if votequorum is not loaded. */
    public StatusCode setExpectedVotes(long nowNanos, int expectedVotes) {
        return sendingRequest(nowNanos, new NodeInput.SetExpectedVotes(expectedVotes), () -> {
            return hasVotes() ? services.votequorum().setExpectedVotes(expectedVotes) : StatusCode.BAD_HANDLE;
        });
    }

    /**
     * Sets the votes of a node; node id 0 means this node. Returns {@link StatusCode#BAD_HANDLE} if votequorum is not
     * loaded.
     */
    public StatusCode setVotes(long nowNanos, int nodeId, int votes) {
        return sendingRequest(nowNanos, new NodeInput.SetVotes(nodeId, votes), () -> {
            return hasVotes() ? services.votequorum().setVotes(nodeId, votes) : StatusCode.BAD_HANDLE;
        });
    }

    /** Unregisters the quorum device. Returns {@link StatusCode#OK} even if none is registered. */
    public StatusCode unregisterQuorumDevice(long nowNanos) {
        return request(nowNanos, new NodeInput.UnregisterQuorumDevice(), () -> {
            if (!hasVotes()) {
                return StatusCode.BAD_HANDLE;
            }
            QuorumDevice device = services.votequorum().device();
            return device.name().isEmpty() ? StatusCode.OK : device.unregister(device.name());
        });
    }

    private boolean hasVotes() {
        return services.isLoaded(ServiceId.VOTEQUORUM);
    }

    /** Makes another node, or this one, exit immediately. */
    public StatusCode kill(long nowNanos, int nodeId, String reason) {
        return sendingRequest(
                nowNanos,
                new NodeInput.Kill(nodeId, reason),
                () -> services.cfg().killNode(nodeId, reason));
    }

    /**
     * Requests a shutdown of this node, and notifies the other nodes that the administrator asked for it.
     * {@link NodeOutputs#shutdownDecided} reports whether the request was accepted.
     *
     * @param force whether to shut down without asking the clients that may veto it
     */
    public StatusCode shutDownByRequest(long nowNanos, long client, boolean force) {
        int flags = force ? ShutdownNegotiation.IMMEDIATE : ShutdownNegotiation.REQUEST;
        return sendingRequest(nowNanos, new NodeInput.ShutDownByRequest(client, force), () -> {
            var connection = services.cfg().connect(ignored -> {});
            services.cfg().tryShutdown(connection, flags, status -> outputs.shutdownDecided(client, status.number()));
            return StatusCode.OK;
        });
    }

    /**
     * Makes every node reload its configuration file. {@link NodeOutputs#reloadDone} reports the result on this node.
     */
    public StatusCode reload(long nowNanos, long client) {
        return request(nowNanos, new NodeInput.Reload(client), () -> {
            services.cfg().reload(status -> outputs.reloadDone(client, status.number()));
            return StatusCode.OK;
        });
    }

    /**
     * Sets a key on behalf of a client, so read-only keys are rejected with {@link StatusCode#ACCESS}. It also accepts
     * {@code stats.clear.*}.
     */
    public StatusCode setCmap(long nowNanos, String key, CmapValue value) {
        return sendingRequest(nowNanos, new NodeInput.SetCmap(key, value), () -> {
            if (StatsMap.isClearKey(key)) {
                return stats.clear(key) ? StatusCode.OK : StatusCode.NOT_SUPPORTED;
            }
            return cmap.isReadOnly(key) ? StatusCode.ACCESS : cmap.set(key, value);
        });
    }

    /** Deletes a key on behalf of a client, with the same access check as {@link #setCmap}. */
    public StatusCode deleteCmap(long nowNanos, String key) {
        return sendingRequest(
                nowNanos,
                new NodeInput.DeleteCmap(key),
                () -> cmap.isReadOnly(key) ? StatusCode.ACCESS : cmap.delete(key));
    }

    @FunctionalInterface
    private interface Request {
        StatusCode run();
    }

    private StatusCode request(long nowNanos, NodeInput input, Request request) {
        if (!begin(nowNanos)) {
            return GONE;
        }
        recorder.input(timers.nowNanos(), input);
        try {
            StatusCode status = request.run();
            finishInput();
            recorder.answered(status);
            return status;
        } catch (RuntimeException | Error e) {
            stopBroken("a request", e);
            return GONE;
        } finally {
            recorder.handled();
        }
    }

    /** Runs a request that can send a control message, or returns {@link StatusCode#TRY_AGAIN} if too many wait. */
    private StatusCode sendingRequest(long nowNanos, NodeInput input, Request request) {
        return request(
                nowNanos, input, () -> services.gate().isControlQueueFull() ? StatusCode.TRY_AGAIN : request.run());
    }

    // ---- Local clients that call the services directly

    /**
     * Handles a new connection from a service's client library, as one input.
     *
     * @param bufferBytes the largest message that the client accepts
     * @param connect creates the client's session; it may call {@link #services()}
     */
    public void clientOpened(long nowNanos, LocalClient client, int bufferBytes, Runnable connect) {
        if (begin(nowNanos)) {
            recorder.input(timers.nowNanos(), new NodeInput.ClientOpened(client, bufferBytes));
            serve(connect);
        } else {
            connect.run();
        }
    }

    /**
     * Handles a request from a local client, as one input.
     *
     * @param buffer the request as it was received
     * @param request handles the request; it may call {@link #services()} and the query methods, but no other method of
     *     the node
     */
    public void clientRequest(
            long nowNanos, LocalClient client, int id, byte[] buffer, int offset, int length, Runnable request) {
        if (begin(nowNanos)) {
            recorder.clientRequest(timers.nowNanos(), client, id, buffer, offset, length);
            serve(request);
        }
    }

    /**
     * Handles the disconnection of a local client, as one input.
     *
     * @param disconnect ends the client's session; it may call {@link #services()}
     */
    public void clientClosed(long nowNanos, LocalClient client, Runnable disconnect) {
        if (begin(nowNanos)) {
            recorder.input(timers.nowNanos(), new NodeInput.ClientClosed(client));
            serve(disconnect);
        }
    }

    private void serve(Runnable request) {
        try {
            request.run();
            finishInput();
        } catch (RuntimeException | Error e) {
            stopBroken("a request of a local client", e);
        } finally {
            recorder.handled();
        }
    }

    /**
     * Returns the recorder of this node's inputs. The caller must notify it of everything that is sent to local
     * clients.
     */
    public InputRecorder recorder() {
        return recorder;
    }

    /** Returns the services, for handling the requests of local clients. */
    public ServiceEngines services() {
        return services;
    }

    /**
     * Clears the statistics that a {@code stats.clear.*} key names, on behalf of a local client. All other keys are
     * read-only.
     */
    public StatusCode clearStatistics(String key) {
        if (!StatsMap.isClearKey(key)) {
            return StatusCode.ACCESS;
        }
        return stats.clear(key) ? StatusCode.OK : StatusCode.NOT_SUPPORTED;
    }

    // ---- Closed process groups

    /**
     * Joins a client to a group. The client is a member once {@link NodeOutputs#cpgConfiguration} reports it.
     *
     * @param client a number that the caller chooses and that is unique among the node's clients; a client is in at
     *     most one group
     * @param pid the client's process id as the other members see it
     * @param group the group name, 1..128 bytes
     * @return {@link StatusCode#OK}, {@link StatusCode#TRY_AGAIN} while the node is synchronizing or its queue is full,
     *     or {@link StatusCode#EXIST}
     */
    public StatusCode cpgJoin(long nowNanos, long client, int pid, byte[] group) {
        return request(nowNanos, new NodeInput.CpgJoin(client, pid, group), () -> cpgClients.join(client, pid, group));
    }

    /** Removes a client from its group. Returns {@link StatusCode#NOT_EXIST} if the client has not joined. */
    public StatusCode cpgLeave(long nowNanos, long client) {
        return request(nowNanos, new NodeInput.CpgLeave(client), () -> cpgClients.leave(client));
    }

    /**
     * Sends a message in total order to the client's group, including the client itself. The bytes are copied.
     *
     * @return {@link StatusCode#OK}, {@link StatusCode#TRY_AGAIN} if the queue is full, or {@link StatusCode#NOT_EXIST}
     *     if the client has not joined
     */
    public StatusCode cpgSend(long nowNanos, long client, byte[] buffer, int offset, int length) {
        if (!begin(nowNanos)) {
            return GONE;
        }
        recorder.cpgSend(timers.nowNanos(), client, buffer, offset, length);
        try {
            StatusCode status = cpgClients.send(client, buffer, offset, length);
            finishInput();
            recorder.answered(status);
            return status;
        } catch (RuntimeException | Error e) {
            stopBroken("a message of a client", e);
            return GONE;
        } finally {
            recorder.handled();
        }
    }

    /** Handles the disconnection of a client. The group sees its process go down (reason 5). */
    public void cpgDisconnect(long nowNanos, long client) {
        StatusCode ignored =
                request(nowNanos, new NodeInput.CpgDisconnect(client), () -> cpgClients.disconnect(client));
    }

    // ---- Queries. They may be called at any time, are not inputs and change nothing.

    /** Returns the configuration that is currently in effect. */
    public ClusterConfiguration configuration() {
        return configurationApplier.current();
    }

    /** Returns the live configuration map. Callers may read it, but must change it only through inputs. */
    public Cmap cmap() {
        return cmap;
    }

    public QuorumView quorumStatus() {
        return reports.quorum();
    }

    /** Returns all members of the node list, in ascending order of node id. */
    public List<PeerStatus> peers() {
        return reports.peers();
    }

    /** Returns the network status of every host, including this one. */
    public List<HostStatus> hosts() {
        return network.hostStatus();
    }

    /** Returns whether the membership protocol runs, during which the ring orders no new message. */
    public boolean isFormingRing() {
        return totem.state() != TotemState.OPERATIONAL;
    }

    /** Returns how full the ring's send queue is, which determines how fast clients may send. */
    public SendQueueLevel queueLevel() {
        return totem.queueLevel();
    }

    /** Returns the current values of the keys in the stats map that start with {@code prefix} (spec 50 §11). */
    public SortedMap<String, CmapValue> stats(String prefix) {
        return stats.withPrefix(prefix);
    }

    // ---- Steps common to all inputs

    private boolean begin(long nowNanos) {
        timers.setNow(nowNanos);
        return started && !over;
    }

    /** Completes an input. The messages that it made this node send to itself are handled as part of the same input. */
    private void finishInput() {
        loopbackMessagePump.handle();
        if (exitNotice != null) {
            exitNotice.update();
        }
        check();
    }

    /**
     * Checks the cheap invariants, as each input does when it ends.
     *
     * @throws org.quorate.base.BrokenInvariantException if one does not hold
     */
    public void check() {
        totem.check();
        services.check();
    }

    /**
     * Checks the invariants that are expensive or that assume honest peers. It must be called between inputs, and
     * changes nothing.
     *
     * @throws org.quorate.base.BrokenInvariantException if one does not hold
     */
    public void audit() {
        totem.audit();
        services.audit();
    }

    /**
     * Returns how many consecutive inputs could not finish because this node kept sending messages to itself. It is 0
     * in a healthy node.
     */
    public int unfinishedInputs() {
        return loopbackMessagePump.pauses();
    }

    private void stopBroken(String input, Throwable failure) {
        StackTraceElement[] trace = failure.getStackTrace();
        String where = trace.length == 0 ? "unknown:0" : trace[0].getFileName() + ":" + trace[0].getLineNumber();
        log.log(
                LogSubsystem.MAIN,
                Level.CRIT,
                "This node stops, because an invariant is broken (%s at %s while handling %s). Please report it with this log",
                failure.toString(),
                where,
                input);
        for (int i = 0; i < Math.min(trace.length, 20); i++) {
            log.log(LogSubsystem.MAIN, Level.CRIT, "    at %s", trace[i].toString());
        }
        exit(FATAL_STATUS, where);
    }
}

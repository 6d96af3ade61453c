package org.quorate.runtime.ipc;

import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.config.cmap.ClientAccessControl;
import org.quorate.engine.Node;
import org.quorate.ipc.libqb.ClientLagObserver;
import org.quorate.ipc.libqb.DescriptorPoller;
import org.quorate.ipc.libqb.EventMemoryBudget;
import org.quorate.ipc.libqb.IpcConnection;
import org.quorate.ipc.libqb.IpcServer;
import org.quorate.ipc.libqb.IpcService;
import org.quorate.ipc.libqb.IpcSession;
import org.quorate.ipc.libqb.IpcSettings;
import org.quorate.ipc.libqb.IpcTransportKind;
import org.quorate.ipc.libqb.LibqbSocketDirectory;
import org.quorate.ipc.libqb.RequestRate;
import org.quorate.ipc.message.CpgMessages;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.local.PeerCredentials;
import org.quorate.runtime.EventLoopHook;
import org.quorate.runtime.ServiceLifecycleListener;
import org.quorate.runtime.SlowClientBackpressure;
import org.quorate.services.framework.ServiceId;

/**
 * Manages the listening sockets of all services that have clients, from the time a service is loaded until it is
 * unloaded.
 */
public final class ServiceIpcServers
        implements ServiceLifecycleListener, EventLoopHook, SlowClientBackpressure.BacklogSource, AutoCloseable {
    /** The memory for queued events of the clients of all services, in addition to what their ring buffers hold. */
    private static final long EVENT_MEMORY_BYTES = 128L * 1024 * 1024;

    private final DescriptorPoller descriptorPoller;
    private final Log log;
    private final IpcTransportKind transport;
    private final @Nullable String directory;
    private final EventMemoryBudget eventMemory = new EventMemoryBudget(EVENT_MEMORY_BYTES);
    private final Map<ServiceId, IpcServer> servers = new EnumMap<>(ServiceId.class);

    private final IpcSessionContext access;
    private final LongSupplier connectionChanges = this::connectionChanges;
    /** The values of {@link #servers}, which the loop visits twice for each token. */
    private IpcServer[] listening = {};

    private boolean ready;

    /**
     * Creates the servers.
     *
     * @param clock the node's clock, in ns
     * @param ipcType the value of {@code system.qb_ipc_type}
     * @param directory the only directory in which clients can find this node, so that no program reaches it under the
     *     standard libqb names; {@code null} for the place where the machine's libqb looks
     */
    public ServiceIpcServers(
            DescriptorPoller descriptorPoller,
            Node node,
            LongSupplier clock,
            Log log,
            String ipcType,
            @Nullable String directory) {
        this.descriptorPoller = descriptorPoller;
        this.log = log;
        this.access = new IpcSessionContext(node, clock, log, new IpcClientStatistics(servers));
        this.transport = transport(ipcType);
        this.directory = directory == null ? LibqbSocketDirectory.directory() : directory;
    }

    private IpcTransportKind transport(String ipcType) {
        IpcTransportKind kind = ipcType.equals("socket") ? IpcTransportKind.SOCKET : IpcTransportKind.SHM;
        log.log(LogSubsystem.MAIN, Level.DEBUG, "Using %s ipc", ipcType.toLowerCase(Locale.ROOT));
        return kind;
    }

    // ---- Calls from the node

    /** Starts listening. Clients get "try again" until {@link #onReady}. */
    @Override
    public void onServiceLoaded(ServiceId service) {
        if (service.clientFunctions() == 0 || servers.containsKey(service)) {
            return;
        }
        IpcSettings plain = IpcSettings.of(service.shortName(), transport);
        IpcSettings settings = new IpcSettings(
                plain.service(),
                transport,
                directory,
                plain.sharedDirectory(),
                plain.maxConnections(),
                plain.maxBufferBytes(),
                plain.events());
        try {
            servers.put(service, IpcServer.listen(settings, new Endpoint(service), descriptorPoller, eventMemory, log));
            listening = servers.values().toArray(IpcServer[]::new);
            log.log(LogSubsystem.QB, Level.INFO, "server name: %s", service.shortName());
        } catch (PosixException e) {
            log.log(
                    LogSubsystem.MAIN,
                    Level.ERROR,
                    "Clients of corosync's library for %s cannot connect (%s): is another daemon running here?",
                    service.shortName(),
                    e.errnoText());
        }
    }

    @Override
    public void onServiceUnloading(ServiceId service) {
        IpcServer server = servers.remove(service);
        listening = servers.values().toArray(IpcServer[]::new);
        if (server != null) {
            log.log(LogSubsystem.QB, Level.INFO, "withdrawing server sockets");
            access.insideInput(server::close);
        }
    }

    @Override
    public void onReady() {
        ready = true;
    }

    // ---- Calls from the loop

    /** Adapts the request rate to the ring, and flushes queued events. */
    @Override
    public void afterInputs(long nowNanos) {
        access.watch().poll(nowNanos, connectionChanges);
        // No service has a lower rate than cpg, so one query usually answers for all.
        boolean allFast = access.rate(ServiceId.CPG) == RequestRate.FAST;
        for (IpcServer server : listening) {
            if (!allFast || server.rate() != RequestRate.FAST) {
                server.updateRate();
            }
            server.flush(nowNanos);
        }
    }

    /** Reports the backlog of cpg clients. Only they receive messages that other nodes send. */
    @Override
    public void reportLag(long nowNanos, ClientLagObserver observer) {
        IpcServer groups = eventMemory.usedBytes() == 0 ? null : servers.get(ServiceId.CPG);
        if (groups != null) {
            groups.reportLag(nowNanos, observer);
        }
    }

    /** Returns a counter that increases whenever a client connects or disconnects. */
    private long connectionChanges() {
        long changes = 0;
        for (IpcServer server : listening) {
            changes += server.active() + 2 * server.closed();
        }
        return changes;
    }

    @Override
    public long nextDeadlineNanos() {
        long deadline = access.watch().nextDeadlineNanos();
        for (IpcServer server : listening) {
            deadline = Math.min(deadline, server.nextDeadlineNanos());
        }
        return deadline;
    }

    @Override
    public void close() {
        List.copyOf(servers.values()).forEach(IpcServer::close);
        servers.clear();
        listening = new IpcServer[0];
    }

    /** Connects one service to its IPC server. */
    private final class Endpoint implements IpcService {
        private final ServiceId service;

        Endpoint(ServiceId service) {
            this.service = service;
        }

        @Override
        public int admit(PeerCredentials client) {
            if (!ready) {
                log.log(LogSubsystem.MAIN, Level.DEBUG, "Denied connection, corosync is not ready");
                return -Errno.EAGAIN;
            }
            if (!access.services().isLoaded(service)) {
                return -Errno.ENOSYS;
            }
            if (!ClientAccessControl.isAllowed(access.node().cmap(), client.uid(), client.gid())) {
                log.log(
                        LogSubsystem.MAIN,
                        Level.ERROR,
                        "Denied connection attempt from %s:%s",
                        Integer.toUnsignedString(client.uid()),
                        Integer.toUnsignedString(client.gid()));
                return -Errno.EACCES;
            }
            return 0;
        }

        @Override
        public RequestRate rate() {
            return access.rate(service);
        }

        @Override
        public boolean isAlwaysTaken(int requestId) {
            return !service.needsFlowControl(requestId);
        }

        /**
         * Group messages are never rejected, because they have no response, or the library would treat the response as
         * the loss of the remaining fragments.
         */
        @Override
        public boolean isRefusedInTheEnd(int requestId) {
            return switch (service) {
                case CFG -> true;
                case CPG -> requestId == CpgMessages.JOIN || requestId == CpgMessages.LEAVE;
                default -> false;
            };
        }

        @Override
        public IpcSession open(IpcConnection connection) {
            return ServiceIpcSessionFactory.open(access, service, connection);
        }
    }
}

package org.quorate.services;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;
import org.quorate.base.wire.Endian;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapType;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.error.ConfigurationError;
import org.quorate.config.error.ErrorCode;
import org.quorate.services.cfg.CfgService;
import org.quorate.services.cmap.CmapService;
import org.quorate.services.cpg.CpgService;
import org.quorate.services.framework.NodeAddressLookup;
import org.quorate.services.framework.ServiceCounters;
import org.quorate.services.framework.ServiceEngine;
import org.quorate.services.framework.ServiceHeader;
import org.quorate.services.framework.ServiceHost;
import org.quorate.services.framework.ServiceId;
import org.quorate.services.framework.ServiceMessageSender;
import org.quorate.services.framework.SyncParticipant;
import org.quorate.services.quorum.QuorumService;
import org.quorate.services.resources.ResourceMonitorStub;
import org.quorate.services.resources.WatchdogServiceStub;
import org.quorate.services.sync.SyncEngine;
import org.quorate.services.votequorum.VotequorumService;
import org.quorate.totem.ConfigurationChange;
import org.quorate.totem.OrderedSender;
import org.quorate.totem.TotemGroup;
import org.quorate.totem.TotemListener;

/**
 * Manages all service engines of a node: loads them, dispatches messages and configuration changes to them,
 * synchronises them and unloads them (spec 30 §1). Only the node's thread may use it, and every call is one input.
 */
public final class ServiceEngines implements TotemListener {
    /** The exit status of a node whose services cannot be loaded (spec 30 §1.10). */
    public static final int EXIT_SERVICE_INIT = 20;

    private static final String VOTEQUORUM_PROVIDER = "corosync_votequorum";
    private static final long STATISTICS_PERIOD_NANOS = 1_500_000_000L;
    private static final int LOWEST_PRIORITY = 0;
    /** Corosync 3.2 sends this votequorum message whenever its QDevice unregisters. It is only for display (spec 30 §4.1). */
    private static final int QDEVICE_EXTRA_INFO = 4;

    private final Cmap cmap;
    private final NodeAddressLookup addresses;
    private final Log log;
    private final OrderedSender sender;
    private final ServiceHost host;

    private final ServiceCounters counters;
    private final ServiceMessageSender channel;
    private final ClientRequestGate gate;
    private final SyncEngine sync;
    private final Timer statisticsTimer;

    private final CmapService cmapService;
    private final CfgService cfgService;
    private final CpgService cpgService;
    private final QuorumService quorumService;
    private final VotequorumService votequorumService;

    /** The loaded services, which are iterated in ascending order of service number. */
    private final Map<ServiceId, ServiceEngine> loaded = new EnumMap<>(ServiceId.class);

    private boolean started;
    private boolean stopping;

    /**
     * Creates the services without loading them.
     *
     * @param allowUnsafeQuorum whether to accept, as corosync does, quorum configurations that allow split brain
     *     (docs/reference/differences.md 1)
     */
    public ServiceEngines(
            int localNodeId,
            Cmap cmap,
            NodeAddressLookup addresses,
            Timers timers,
            Log log,
            OrderedSender sender,
            ServiceHost host,
            boolean allowUnsafeQuorum) {
        this.cmap = cmap;
        this.addresses = addresses;
        this.log = log;
        this.sender = sender;
        this.host = host;
        this.counters = new ServiceCounters(cmap);
        this.channel = new ServiceMessageSender(sender, counters);
        this.gate = new ClientRequestGate(sender, channel);
        this.statisticsTimer = timers.create("service statistics", this::onStatisticsTimer);
        this.cmapService = new CmapService(localNodeId, cmap, log, channel, host);
        this.cfgService = new CfgService(localNodeId, cmap, addresses, timers, log, channel, host);
        this.cpgService = new CpgService(localNodeId, addresses, timers, log, channel, gate);
        this.quorumService = new QuorumService(log);
        this.votequorumService = new VotequorumService(
                localNodeId, cmap, cmapService, timers, log, channel, host, allowUnsafeQuorum, quorumService);
        this.sync = new SyncEngine(
                sender,
                channel,
                new SyncParticipantRegistry(),
                votequorumService.leaseWait(),
                log,
                this::onSynchronized);
    }

    /**
     * Checks the cheap invariants. It is meant for the end of each input.
     *
     * @throws org.quorate.base.BrokenInvariantException if one does not hold
     */
    public void check() {
        votequorumService.check();
        cpgService.check();
    }

    /** Checks the remaining invariants, in the same way as {@link #check}. */
    public void audit() {
        votequorumService.audit();
        cpgService.audit();
    }

    // --- start (§1.7)
    // ---------------------------------------------------------------------------------------------------

    /** Loads the services in their order. Call once, when totem is up and before the first configuration change. */
    public ServiceStartResult start() {
        cmapService.start();
        load(cmapService);
        load(cfgService);
        load(cpgService);
        load(new PlaceholderEngine(ServiceId.PLOAD));
        new ResourceMonitorStub(cmap, log).start();
        load(new PlaceholderEngine(ServiceId.MON));
        new WatchdogServiceStub(cmap, log).start();
        load(new PlaceholderEngine(ServiceId.WD));
        ConfigurationError reason = loadQuorum();
        if (reason != null) {
            log.log(
                    LogSubsystem.SERV,
                    Level.ERROR,
                    "Service engine '%s' failed to load for reason '%s'",
                    ServiceId.QUORUM.loaderName(),
                    reason.text());
            log.log(
                    EventData.of(EventCode.FAILED),
                    LogSubsystem.MAIN,
                    Level.ERROR,
                    "Corosync Cluster Engine exiting with status %d at service.c:356.",
                    EXIT_SERVICE_INIT);
            return new ServiceStartResult.Failed(ServiceId.QUORUM.loaderName(), reason, EXIT_SERVICE_INIT);
        }
        cmapService.createTriggers();
        statisticsTimer.start(STATISTICS_PERIOD_NANOS);
        started = true;
        return new ServiceStartResult.Started();
    }

    /** Loads the quorum service together with its provider, and returns the error if the provider cannot start. */
    private @Nullable ConfigurationError loadQuorum() {
        String provider = cmap.getString("quorum.provider");
        if (provider != null) {
            log.log(LogSubsystem.QUORUM, Level.NOTICE, "Using quorum provider %s", provider);
            quorumService.useProvider();
            ConfigurationError reason = provider.equals(VOTEQUORUM_PROVIDER)
                    ? votequorumService.start()
                    : ConfigurationError.of(ErrorCode.INVALID_QUORUM_PROVIDER, "Invalid quorum provider");
            if (reason != null) {
                log.log(LogSubsystem.QUORUM, Level.CRIT, "Quorum provider: %s failed to initialize.", provider);
                return reason;
            }
            load(votequorumService);
        }
        load(quorumService);
        return null;
    }

    private void load(ServiceEngine engine) {
        ServiceId id = engine.id();
        loaded.put(id, engine);
        String prefix = "internal_configuration.service." + id.number();
        cmap.set(prefix + ".name", CmapValue.string(id.loaderName()));
        cmap.set(prefix + ".ver", CmapValue.u32(0));
        cmap.set("runtime.services." + id.shortName() + ".service_id", CmapValue.u16(id.number()));
        counters.publish(id);
        log.log(
                EventData.of(EventCode.SERVICE_LOADED),
                LogSubsystem.SERV,
                Level.NOTICE,
                "Service engine loaded: %s [%d]",
                id.longName(),
                id.number());
        log.log(
                LogSubsystem.MAIN,
                Level.DEBUG,
                id.clientFunctions() > 0 ? "Initializing IPC on %s [%d]" : "NOT Initializing IPC on %s [%d]",
                id.shortName(),
                id.number());
        host.onServiceLoaded(id);
    }

    // --- stop (§1.10)
    // ---------------------------------------------------------------------------------------------------

    /**
     * Unloads the next service. Call it repeatedly until it returns {@code false}, and keep the ring running in
     * between, because the messages that a service sends while it stops must reach the other nodes.
     *
     * @return whether a service was unloaded
     */
    public boolean stopNext() {
        if (!stopping) {
            stopping = true;
            log.log(LogSubsystem.SERV, Level.NOTICE, "Unloading all Corosync service engines.");
        }
        ServiceEngine next = nextToUnload();
        if (next == null) {
            statisticsTimer.cancel();
            return false;
        }
        host.onServiceUnloading(next.id());
        next.stop();
        loaded.remove(next.id());
        log.log(
                EventData.of(EventCode.SERVICE_UNLOADED),
                LogSubsystem.SERV,
                Level.NOTICE,
                "Service engine unloaded: %s",
                next.id().longName());
        return true;
    }

    private @Nullable ServiceEngine nextToUnload() {
        return loaded.values().stream()
                .filter(engine -> engine.id().priority() >= LOWEST_PRIORITY)
                .min(Comparator.comparingInt(
                                (ServiceEngine engine) -> -engine.id().priority())
                        .thenComparingInt(engine -> engine.id().number()))
                .orElse(null);
    }

    // --- from totem
    // -----------------------------------------------------------------------------------------------------

    /** Handles a configuration change (spec 30 §1.6). */
    @Override
    public void onConfigurationChange(ConfigurationChange change) {
        if (!started) {
            return;
        }
        boolean abort = gate.isInSync();
        gate.setInSync(true);
        for (int nodeId : change.left()) {
            onMemberLeft(nodeId);
        }
        for (int nodeId : change.joined()) {
            onMemberJoined(nodeId);
        }
        if (abort) {
            sync.abort();
        }
        switch (change.kind()) {
            case TRANSITIONAL -> sync.saveTransitional(change.members());
            case REGULAR -> {
                cfgService.onMembers(change.members());
                sync.start(change.members(), change.ringId());
            }
        }
    }

    private void onMemberLeft(int nodeId) {
        cmap.set(memberKey(nodeId) + ".status", CmapValue.string("left"));
        log.log(LogSubsystem.MAIN, Level.DEBUG, "Member left: %s", addresses.addressText(nodeId));
    }

    private void onMemberJoined(int nodeId) {
        String address = addresses.addressText(nodeId);
        String member = memberKey(nodeId);
        if (cmap.get(member + ".ip") == null) {
            cmap.set(member + ".ip", CmapValue.string(address));
            cmap.set(member + ".join_count", CmapValue.u32(1));
        } else {
            long joins = cmap.getInteger(member + ".join_count", CmapType.U32, 0);
            cmap.set(member + ".join_count", CmapValue.u32((int) joins + 1));
        }
        cmap.set(member + ".status", CmapValue.string("joined"));
        log.log(LogSubsystem.MAIN, Level.DEBUG, "Member joined: %s", address);
    }

    private static String memberKey(int nodeId) {
        return "runtime.members." + Integer.toUnsignedString(nodeId);
    }

    @Override
    public void onMessage(TotemGroup group, int senderNodeId, Endian order, byte[] buffer, int offset, int length) {
        if (!started) {
            return;
        }
        switch (group) {
            case SYNC -> sync.onMessage(senderNodeId, order, buffer, offset, length);
            case SERVICES -> dispatch(senderNodeId, order, buffer, offset, length);
        }
    }

    /** Dispatches a message to its service (spec 30 §1.5). */
    private void dispatch(int senderNodeId, Endian order, byte[] buffer, int offset, int length) {
        if (length < ServiceHeader.BYTES) {
            onMalformed(senderNodeId, "header", length);
            return;
        }
        int id = ServiceHeader.id(order, buffer, offset);
        int function = id & 0xFFFF;
        ServiceId service = ServiceId.ofNumber(id >> 16);
        ServiceEngine engine = service == null ? null : loaded.get(service);
        if (service == null || engine == null) {
            return;
        }
        if (service == ServiceId.VOTEQUORUM && function == QDEVICE_EXTRA_INFO) {
            return;
        }
        if (function >= service.messageFunctions()) {
            log.log(
                    LogSubsystem.MAIN,
                    Level.WARNING,
                    "discarded unknown message %d for service %d (max id %d)",
                    function,
                    service.number(),
                    service.messageFunctions());
            return;
        }
        counters.countReceived(service, function);
        if (!engine.onMessage(function, senderNodeId, order, buffer, offset, length)) {
            onMalformed(senderNodeId, service.shortName() + " function " + function, length);
        }
    }

    private void onMalformed(int senderNodeId, String what, int length) {
        log.log(
                LogSubsystem.MAIN,
                Level.WARNING,
                "discarded malformed message from node %s: %s, %d bytes",
                Integer.toUnsignedString(senderNodeId),
                what,
                length);
    }

    @Override
    public boolean wouldLoseMajority(int[] nodeIds) {
        return votequorumService.lease().wouldLoseMajority(nodeIds);
    }

    @Override
    public void onTokenSent() {
        if (!started) {
            return;
        }
        channel.onTokenSent();
        sync.onTokenSent();
    }

    private void onSynchronized(RingId ringId) {
        sender.synchronizationComplete();
        if (stopping) {
            // The remaining services have synchronised, but no clients are served during shutdown.
            return;
        }
        log.log(
                EventData.of(EventCode.SYNC_COMPLETED),
                LogSubsystem.MAIN,
                Level.NOTICE,
                "Completed service synchronization, ready to provide service.");
        gate.setInSync(false);
        host.onReady(ringId);
    }

    private void onStatisticsTimer() {
        publishCounters();
        statisticsTimer.start(STATISTICS_PERIOD_NANOS);
    }

    // --- for the layers above
    // -------------------------------------------------------------------------------------------

    /** Updates {@code runtime.services.*}. This is also done every 1.5 s. */
    public void publishCounters() {
        for (ServiceId service : loaded.keySet()) {
            counters.publish(service);
        }
    }

    /** Returns whether the service is loaded, so that its clients are served and its messages are processed. */
    public boolean isLoaded(ServiceId service) {
        return loaded.containsKey(service);
    }

    /** Returns the gate that every client request has to pass. */
    public ClientRequestGate gate() {
        return gate;
    }

    public CmapService cmap() {
        return cmapService;
    }

    public CfgService cfg() {
        return cfgService;
    }

    public CpgService cpg() {
        return cpgService;
    }

    public QuorumService quorum() {
        return quorumService;
    }

    /**
     * Returns the votequorum service. It works only while it {@link #isLoaded}, that is, if it is the configured quorum
     * provider.
     */
    public VotequorumService votequorum() {
        return votequorumService;
    }

    private final class SyncParticipantRegistry implements SyncEngine.Registry {
        @Override
        public void forEachParticipant(SyncEngine.ParticipantConsumer consumer) {
            loaded.forEach((id, engine) -> {
                if (engine instanceof SyncParticipant participant) {
                    consumer.accept(id.number(), id.longName(), participant);
                }
            });
        }

        @Override
        public boolean isLoaded(int service) {
            ServiceId id = ServiceId.ofNumber(service);
            return id != null && loaded.containsKey(id);
        }
    }

    /**
     * A placeholder for a service whose number other nodes know, but which does nothing in the ring. Its messages are
     * accepted and ignored.
     */
    private record PlaceholderEngine(ServiceId id) implements ServiceEngine {
        @Override
        public boolean onMessage(int function, int senderNodeId, Endian order, byte[] buffer, int offset, int length) {
            return true;
        }

        @Override
        public void stop() {
            // There is nothing to stop.
        }
    }
}

package org.quorate.engine;

import org.quorate.base.RingId;
import org.quorate.services.framework.MemberLeases;
import org.quorate.services.framework.ServiceHost;
import org.quorate.services.framework.ServiceId;
import org.quorate.totem.Totem;

/** Implements the operations that the services need from the node that hosts them. */
final class NodeServiceHost implements ServiceHost {
    /** Makes the node exit immediately. */
    @FunctionalInterface
    interface Exit {
        void now(int status, String where);
    }

    private final PersistentNodeState stored;
    private final Totem totem;
    private final RingNetwork network;
    private final MemberLeases leases;
    private final NodeOutputs outputs;
    private final ConfigurationApplier configurationApplier;
    private final GracefulShutdown gracefulShutdown;
    private final Exit exit;

    NodeServiceHost(
            PersistentNodeState stored,
            Totem totem,
            RingNetwork network,
            MemberLeases leases,
            NodeOutputs outputs,
            ConfigurationApplier applier,
            GracefulShutdown gracefulShutdown,
            Exit exit) {
        this.stored = stored;
        this.totem = totem;
        this.network = network;
        this.leases = leases;
        this.outputs = outputs;
        this.configurationApplier = applier;
        this.gracefulShutdown = gracefulShutdown;
        this.exit = exit;
    }

    @Override
    public void onReady(RingId ringId) {
        outputs.event(new NodeEvent.Synchronized(ringId));
        outputs.ready();
    }

    @Override
    public void requestShutdown(int exitStatus) {
        gracefulShutdown.begin(exitStatus);
    }

    @Override
    public void exitNow(int exitStatus, String where) {
        exit.now(exitStatus, where);
    }

    @Override
    public void onServiceLoaded(ServiceId service) {
        outputs.serviceLoaded(service);
    }

    @Override
    public void onServiceUnloading(ServiceId service) {
        outputs.serviceUnloading(service);
    }

    @Override
    public void forceGather() {
        totem.forceGather();
    }

    @Override
    public MemberLeases leases() {
        return leases;
    }

    @Override
    public void reopenLogFiles() {
        outputs.reopenLogs();
    }

    @Override
    public int loadExpectedVotesTracking() {
        return stored.expectedVotesTracking();
    }

    @Override
    public void storeExpectedVotesTracking(int barrier) {
        outputs.storeExpectedVotesTracking(barrier);
    }

    @Override
    public ReloadResult reloadConfiguration() {
        return configurationApplier.reload();
    }

    @Override
    public void activateCrypto() {
        network.activateCrypto();
    }

    @Override
    public void cleanUpCrypto() {
        network.cleanUpCrypto();
    }
}

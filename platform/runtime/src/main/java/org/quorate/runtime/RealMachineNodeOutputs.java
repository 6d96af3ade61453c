package org.quorate.runtime;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogEvent;
import org.quorate.base.log.LogSubsystem;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.key.TotemKeys;
import org.quorate.config.reading.ReloadResult;
import org.quorate.config.reading.ReloadSummary;
import org.quorate.config.reading.RunningConfiguration;
import org.quorate.engine.NodeEvent;
import org.quorate.engine.NodeOutputs;
import org.quorate.engine.ReloadReadResult;
import org.quorate.posix.PosixException;
import org.quorate.runtime.host.NodeStateWriter;
import org.quorate.runtime.host.ReloadSource;
import org.quorate.runtime.net.LinkSockets;
import org.quorate.services.framework.ServiceId;

/**
 * Implements the outputs of a node that affect the host (network, disk and logs), independently of the kind of clients.
 * It is confined to the node's thread.
 */
public abstract class RealMachineNodeOutputs implements NodeOutputs {
    /** The exit status of a node that cannot store its ring sequence durably (spec 50 §2.1). */
    public static final int RING_ID_STATUS = 21;

    private static final int MAX_DISK_WAIT_MS = 250;

    private final NodeLog log;
    private final NodeStateWriter state;
    private final LinkSockets sockets;
    private final ReloadSource source;
    private final Cmap cmap;
    private RunningConfiguration running;
    private @Nullable ServiceLifecycleListener clients;

    private boolean sendFailureLogged;
    private int exitStatus;
    private int failureStatus;
    private String exitPlace = "";

    /**
     * Creates the outputs.
     *
     * @param cmap the node's configuration map
     */
    protected RealMachineNodeOutputs(
            NodeLog log,
            NodeStateWriter state,
            LinkSockets sockets,
            ReloadSource source,
            Cmap cmap,
            RunningConfiguration running) {
        this.log = log;
        this.state = state;
        this.sockets = sockets;
        this.source = source;
        this.cmap = cmap;
        this.running = running;
    }

    /** Sets the listener for service events. It must be called before the node starts. */
    public final void connect(ServiceLifecycleListener watcher) {
        clients = watcher;
    }

    protected final NodeLog sinks() {
        return log;
    }

    // ---- the network and the disk

    @Override
    public final void send(int link, int hostId, byte[] buffer, int offset, int length, int segmentSize) {
        try {
            sockets.send(link, hostId, buffer, offset, length, segmentSize);
        } catch (PosixException e) {
            if (!sendFailureLogged) {
                sendFailureLogged = true;
                log.log(LogSubsystem.KNET, Level.ERROR, "udp: Unable to send on link %d: %s", link, e.errnoText());
            }
        }
    }

    @Override
    public final void openLinks(ClusterConfiguration configuration) {
        sockets.open(configuration);
    }

    @Override
    public final void storeRingSequence(long sequence) {
        log.log(LogSubsystem.MAIN, Level.DEBUG, "Storing new sequence id for ring %s", Long.toHexString(sequence));
        try {
            state.storeRingSequence(sequence);
        } catch (IOException e) {
            failureStatus = RING_ID_STATUS;
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    @Override
    public final void storeExpectedVotesTracking(int barrier) {
        state.storeExpectedVotesTracking(barrier, diskWaitLimit());
    }

    /** Returns for how long the node may be silent without any effect on the membership. */
    private Duration diskWaitLimit() {
        int tokenMs = running.cluster().totem().get(TotemKeys.TOKEN_MS);
        int leaseMs = running.cluster().knet().detection().leaseMs();
        return Duration.ofMillis(Math.min(MAX_DISK_WAIT_MS, (leaseMs == 0 ? tokenMs : Math.min(tokenMs, leaseMs)) / 8));
    }

    @Override
    public void event(NodeEvent event) {
        if (event instanceof NodeEvent.RingFormed ring) {
            state.setAbsentNodes(Math.max(
                    0, running.cluster().members().size() - ring.members().size()));
        }
    }

    // ---- logs, services, configuration

    @Override
    public final boolean isLogEnabled(LogSubsystem subsystem, Level level) {
        return log.isEnabled(subsystem, level);
    }

    @Override
    public void log(LogEvent event) {
        log.log(event);
    }

    @Override
    public final void serviceLoaded(ServiceId service) {
        if (clients != null) {
            clients.onServiceLoaded(service);
        }
    }

    @Override
    public final void serviceUnloading(ServiceId service) {
        if (clients != null) {
            clients.onServiceUnloading(service);
        }
    }

    @Override
    public void ready() {
        if (clients != null) {
            clients.onReady();
        }
    }

    @Override
    public final ReloadReadResult readConfiguration() {
        ReloadResult result = source.prepare(cmap, running, diskWaitLimit()).orElse(null);
        if (result == null) {
            return new ReloadReadResult.Pending();
        }
        switch (result) {
            case ReloadResult.Ready ready -> {
                running = ready.configuration();
                log.apply(running.logging());
                log.remember(EventData.of(EventCode.RELOAD_APPLIED), new ReloadSummary(cmap, ready)::text);
            }
            case ReloadResult.Refused refused -> log.remember(EventData.of(EventCode.RELOAD_REFUSED), refused::text);
        }
        return new ReloadReadResult.Validated(result);
    }

    @Override
    public final void remember(EventData data, Supplier<String> text) {
        log.remember(data, text);
    }

    @Override
    public final void reopenLogs() {
        log.reopen();
    }

    @Override
    public void exit(int status, String where) {
        exitStatus = failureStatus == 0 ? status : failureStatus;
        exitPlace = where;
    }

    /**
     * Returns the exit status of the process, which matches corosync's. It is 0 before the exit and after a clean one.
     */
    public final int exitStatus() {
        return exitStatus;
    }

    /** Returns the location at which the node exited abnormally, or an empty string if it did not. */
    public final String exitPlace() {
        return exitPlace;
    }
}

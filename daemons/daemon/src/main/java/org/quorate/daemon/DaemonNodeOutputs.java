package org.quorate.daemon;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.base.StatusCode;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogEvent;
import org.quorate.base.log.LogSubsystem;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.reading.RunningConfiguration;
import org.quorate.daemon.control.ClusterAccessException;
import org.quorate.daemon.control.CpgListener;
import org.quorate.daemon.control.CpgMember;
import org.quorate.daemon.control.NodeOperations.Completion;
import org.quorate.daemon.log.LogSinks;
import org.quorate.engine.CpgConfiguration;
import org.quorate.engine.NodeEvent;
import org.quorate.knet.PreparedDatagram;
import org.quorate.posix.PosixException;
import org.quorate.posix.local.SystemdNotify;
import org.quorate.posix.process.PageFaults;
import org.quorate.runtime.EventLoopHook;
import org.quorate.runtime.RealMachineNodeOutputs;
import org.quorate.runtime.host.NodeStateWriter;
import org.quorate.runtime.host.ReloadSource;
import org.quorate.runtime.net.LinkSockets;

/**
 * Implements the outputs of the daemon's node: its effects on this machine, and the notifications for control socket
 * clients.
 */
final class DaemonNodeOutputs extends RealMachineNodeOutputs {
    /**
     * The placeholder for a client that was cut off but has not closed yet. It keeps the client's number from being
     * reused.
     */
    private static final CpgListener NOBODY = new CpgListener() {
        @Override
        public void onDeliver(int nodeId, int pid, byte[] buffer, int offset, int length) {
            // The client receives nothing more.
        }

        @Override
        public void onConfigurationChange(List<CpgMember> members, List<CpgMember> left, List<CpgMember> joined) {
            // The client receives nothing more.
        }
    };

    private final SystemdNotify systemd;
    private final LinkSockets sockets;
    private final @Nullable ExitWatcher exitWatcher;
    private final List<@Nullable CpgListener> cpgListeners = new ArrayList<>();
    private final Map<Long, Completion> completions = new HashMap<>();
    private final Runnable afterStart;
    private final StallAttribution stalls;
    private boolean hasStarted;
    private long completionsEver;

    private boolean roomAgain;
    private boolean quorumChanged;

    DaemonNodeOutputs(
            LogSinks log,
            NodeStateWriter state,
            LinkSockets sockets,
            SystemdNotify systemd,
            @Nullable ExitWatcher exitWatcher,
            ReloadSource source,
            Cmap cmap,
            RunningConfiguration running,
            Runnable afterStart) {
        super(log, state, sockets, source, cmap, running);
        this.systemd = systemd;
        this.sockets = sockets;
        this.exitWatcher = exitWatcher;
        this.afterStart = afterStart;
        this.stalls = new StallAttribution(PageFaults::major, state::waitedNanos);
    }

    /** Returns the hook that finds the cause of a stall. */
    EventLoopHook stallAttribution() {
        return stalls;
    }

    @Override
    public void log(LogEvent event) {
        super.log(stalls.explain(event));
    }

    @Override
    public void prepareExitNotice(List<PreparedDatagram> datagrams) {
        if (exitWatcher != null) {
            exitWatcher.update(datagrams, sockets);
            sockets.afterRetry(() -> prepareExitNotice(datagrams));
        }
    }

    @Override
    public void ready() {
        super.ready();
        if (!hasStarted) {
            hasStarted = true;
            afterStart.run();
        }
        try {
            systemd.ready();
        } catch (PosixException e) {
            sinks().log(
                            LogSubsystem.MAIN,
                            Level.WARNING,
                            "Could not notify systemd that the node is ready: %s",
                            e.errnoText());
        }
    }

    // ---- clients

    @Override
    public void event(NodeEvent event) {
        super.event(event);
        quorumChanged |= !(event instanceof NodeEvent.LinkChanged || event instanceof NodeEvent.ReachabilityChanged);
    }

    @Override
    public void roomAgain() {
        roomAgain = true;
    }

    boolean takeRoomAgain() {
        boolean was = roomAgain;
        roomAgain = false;
        return was;
    }

    boolean takeQuorumChanged() {
        boolean was = quorumChanged;
        quorumChanged = false;
        return was;
    }

    /** Registers a new cpg client and returns its number. */
    int addCpgListener(CpgListener listener) {
        int free = cpgListeners.indexOf(null);
        if (free >= 0) {
            cpgListeners.set(free, listener);
            return free;
        }
        cpgListeners.add(listener);
        return cpgListeners.size() - 1;
    }

    void removeCpgListener(int client) {
        cpgListeners.set(client, null);
    }

    @Override
    public void cpgMessage(long client, int senderNodeId, int pid, byte[] buffer, int offset, int length) {
        CpgListener listener = cpgListeners.get((int) client);
        if (listener == null) {
            return;
        }
        try {
            listener.onDeliver(senderNodeId, pid, buffer, offset, length);
        } catch (RuntimeException | OutOfMemoryError e) {
            giveUp((int) client, listener, e.toString());
        }
    }

    @Override
    public void cpgCutOff(long client, String reason) {
        CpgListener listener = cpgListeners.get((int) client);
        if (listener != null) {
            giveUp((int) client, listener, reason);
        }
    }

    /** Cuts off a client. A failed delivery ends the deliveries to that client, but does not stop the node. */
    private void giveUp(int client, CpgListener listener, String reason) {
        cpgListeners.set(client, NOBODY);
        sinks().log(
                        LogSubsystem.CPG,
                        Level.WARNING,
                        "Disconnecting a cpg client, because a message could not be delivered to it: %s",
                        reason);
        listener.onEnd(new ClusterAccessException(StatusCode.NO_RESOURCES, reason));
    }

    @Override
    public void cpgConfiguration(long client, CpgConfiguration change) {
        CpgListener listener = cpgListeners.get((int) client);
        if (listener != null) {
            listener.onConfigurationChange(of(change.members()), of(change.left()), of(change.joined()));
        }
    }

    private static List<CpgMember> of(List<org.quorate.services.cpg.CpgMember> members) {
        return members.stream()
                .map(member -> new CpgMember(member.nodeId(), member.pid(), member.reason()))
                .toList();
    }

    /** Registers a request that is answered later and returns its number. */
    long addCompletion(Completion completion) {
        completions.put(++completionsEver, completion);
        return completionsEver;
    }

    @Override
    public void shutdownDecided(long client, int statusNumber) {
        complete(client, StatusCode.ofNumber(statusNumber));
    }

    @Override
    public void reloadDone(long client, int statusNumber) {
        complete(client, StatusCode.ofNumber(statusNumber));
    }

    void complete(long number, StatusCode status) {
        Completion completion = completions.remove(number);
        if (completion != null) {
            completion.done(status);
        }
    }
}

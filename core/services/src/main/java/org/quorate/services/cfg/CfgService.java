package org.quorate.services.cfg;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.base.StatusCode;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;
import org.quorate.base.wire.Endian;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapValue;
import org.quorate.services.framework.NodeAddressLookup;
import org.quorate.services.framework.OriginatingClientId;
import org.quorate.services.framework.ServiceEngine;
import org.quorate.services.framework.ServiceHost;
import org.quorate.services.framework.ServiceId;
import org.quorate.services.framework.ServiceMessageSender;

/**
 * Implements the cfg service, which coordinates reloads, kills, shutdowns and crypto changes between nodes (spec 30
 * §6).
 */
public final class CfgService implements ServiceEngine {
    private static final String RELOADING = "config.reload_in_progress";
    private static final String TOTEM_RELOADING = "config.totemconfig_reload_in_progress";
    private static final String RELOAD_STATUS = "config.reload_status";
    private static final int KILLED_STATUS = 255;
    /** The maximum number of pending reloads on one node. Any further request gets TRY_AGAIN. */
    private static final int MAX_WAITING_RELOADS = 64;

    private static final long READ_RETRY_NANOS = 100_000_000;

    /** Further messages of other nodes are dropped. The reloads before them will read the same files. */
    private static final int MAX_DEFERRED_MESSAGES = 4096;

    private final int localNodeId;
    private final Cmap cmap;
    private final NodeAddressLookup addresses;
    private final Log log;
    private final ServiceMessageSender channel;
    private final ServiceHost host;
    private final ShutdownNegotiation negotiation;
    private final CryptoChangeTracker cryptoChange = new CryptoChangeTracker();
    private final ArrayDeque<WaitingReload> waitingReloads = new ArrayDeque<>();
    private final Timer readRetry;

    /** The reloads and crypto phases that were delivered after {@link #unreadReload}, and must not overtake it. */
    private final ArrayDeque<Runnable> deferred = new ArrayDeque<>();

    private @Nullable DeliveredReload unreadReload;
    private long reloads;

    private record DeliveredReload(int senderNodeId, OriginatingClientId source) {}

    private record WaitingReload(long number, Consumer<StatusCode> reply) {}

    public CfgService(
            int localNodeId,
            Cmap cmap,
            NodeAddressLookup addresses,
            Timers timers,
            Log log,
            ServiceMessageSender channel,
            ServiceHost host) {
        this.localNodeId = localNodeId;
        this.cmap = cmap;
        this.addresses = addresses;
        this.log = log;
        this.channel = channel;
        this.host = host;
        this.negotiation = new ShutdownNegotiation(cmap, timers, log, this::sendShutdown);
        this.readRetry = timers.create("read the configuration", this::retryReload);
    }

    @Override
    public ServiceId id() {
        return ServiceId.CFG;
    }

    @Override
    public void stop() {
        negotiation.stop();
        readRetry.cancel();
    }

    // --- messages
    // -------------------------------------------------------------------------------------------------------

    @Override
    public boolean onMessage(int function, int senderNodeId, Endian order, byte[] buffer, int offset, int length) {
        switch (function) {
            case CfgMessages.RING_REENABLE -> {
                // This message is no longer sent, and it never had an effect here.
            }
            case KillNodeMessage.FUNCTION -> {
                KillNodeMessage kill = KillNodeMessage.decode(order, buffer, offset, length);
                if (kill == null) {
                    return false;
                }
                onKill(senderNodeId, kill);
            }
            case CfgMessages.SHUTDOWN -> onShutdown(senderNodeId);
            case CfgMessages.RELOAD -> {
                if (length < CfgMessages.RELOAD_BYTES) {
                    return false;
                }
                OriginatingClientId source = CfgMessages.reloadSource(order, buffer, offset);
                afterReload(senderNodeId, () -> onReload(senderNodeId, source));
            }
            case CfgMessages.CRYPTO -> {
                if (length < CfgMessages.CRYPTO_BYTES) {
                    return false;
                }
                int phase = CfgMessages.cryptoPhase(order, buffer, offset);
                afterReload(senderNodeId, () -> onCryptoPhase(senderNodeId, phase));
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    private void onKill(int senderNodeId, KillNodeMessage kill) {
        log(
                Level.DEBUG,
                "request to kill node %s (us=%s)",
                Integer.toUnsignedString(kill.nodeId()),
                Integer.toUnsignedString(localNodeId));
        if (kill.nodeId() == localNodeId) {
            log.log(
                    EventData.of(EventCode.KILLED).withNode(senderNodeId),
                    LogSubsystem.CFG,
                    Level.NOTICE,
                    "Killed by node %s : %s",
                    Integer.toUnsignedString(senderNodeId),
                    kill.printableReason());
            host.exitNow(KILLED_STATUS, "cfg.c:566");
        }
    }

    private void onShutdown(int senderNodeId) {
        log(Level.NOTICE, "Node %s was shut down by sysadmin", Integer.toUnsignedString(senderNodeId));
        if (senderNodeId == localNodeId) {
            host.requestShutdown(0);
        }
    }

    /**
     * Handles a reload message (spec 30 §6.2). The in-progress keys are also reset after a failure, because the node
     * would otherwise ignore every later change.
     */
    private void onReload(int senderNodeId, OriginatingClientId source) {
        log.log(
                EventData.of(EventCode.RELOAD_REQUESTED).withNode(senderNodeId),
                LogSubsystem.CFG,
                Level.NOTICE,
                "Config reload requested by node %s",
                Integer.toUnsignedString(senderNodeId));
        cmap.set(TOTEM_RELOADING, CmapValue.u8(1));
        cmap.set(RELOADING, CmapValue.u8(1));
        tryReload(new DeliveredReload(senderNodeId, source));
        if (unreadReload != null) {
            log(Level.WARNING, "The reload is delayed on this node, because its disk or the name service is slow");
        }
    }

    private void afterReload(int senderNodeId, Runnable message) {
        if (unreadReload == null) {
            message.run();
        } else if (senderNodeId == localNodeId || deferred.size() < MAX_DEFERRED_MESSAGES) {
            deferred.add(message);
        }
    }

    private void retryReload() {
        tryReload(Objects.requireNonNull(unreadReload));
        if (unreadReload == null) {
            log(Level.NOTICE, "The delayed reload has ended");
        }
        while (unreadReload == null && !deferred.isEmpty()) {
            deferred.remove().run();
        }
    }

    private void tryReload(DeliveredReload reload) {
        ServiceHost.ReloadResult result = host.reloadConfiguration();
        if (result.status() == StatusCode.TRY_AGAIN) {
            unreadReload = reload;
            readRetry.start(READ_RETRY_NANOS);
            return;
        }
        unreadReload = null;
        cmap.set(RELOAD_STATUS, CmapValue.i32(result.status().number()));
        cmap.set(TOTEM_RELOADING, CmapValue.u8(0));
        cmap.set(RELOADING, CmapValue.u8(0));
        if (result.cryptoChanged()) {
            beginCryptoChange();
        }
        if (reload.senderNodeId == localNodeId) {
            answerReload(reload.source.connection(), result.status());
        }
    }

    private void answerReload(long number, StatusCode status) {
        while (!waitingReloads.isEmpty() && waitingReloads.element().number <= number) {
            WaitingReload waiting = waitingReloads.remove();
            if (waiting.number == number) {
                waiting.reply.accept(status);
            }
        }
    }

    // --- crypto changes, §6.3
    // ----------------------------------------------------------------------------------------------------

    /** Records the ring's new members. */
    public void onMembers(int[] members) {
        cryptoChange.onMembers(Arrays.stream(members).boxed().toList());
        goOnWithCryptoChange();
    }

    /**
     * Begins a crypto change. A member's phase 1 message may wait behind everything else that it has to send, so safe
     * delivery is used to learn sooner that all members have received the reload.
     */
    private void beginCryptoChange() {
        int change = cryptoChange.begin();
        sendCryptoPhase(CfgMessages.PHASE_ACTIVATE);
        channel.whenSafe(() -> {
            if (cryptoChange.isCurrent(change) && !cryptoChange.isActivated()) {
                activateCrypto();
            }
        });
    }

    private void onCryptoPhase(int senderNodeId, int phase) {
        if (senderNodeId == localNodeId) {
            log(Level.DEBUG, "Crypto reconfiguration phase %d", phase);
        }
        if (phase == CfgMessages.PHASE_ACTIVATE) {
            cryptoChange.onLoaded(senderNodeId);
        } else if (phase == CfgMessages.PHASE_CLEAN_UP) {
            cryptoChange.onActivated(senderNodeId);
        }
        goOnWithCryptoChange();
    }

    private void goOnWithCryptoChange() {
        if (cryptoChange.isToActivate()) {
            activateCrypto();
        }
        if (cryptoChange.isToCleanUp()) {
            host.cleanUpCrypto();
            cryptoChange.cleanedUp();
        }
    }

    private void activateCrypto() {
        cryptoChange.activated();
        host.activateCrypto();
        sendCryptoPhase(CfgMessages.PHASE_CLEAN_UP);
    }

    private void sendShutdown() {
        channel.send(ServiceId.CFG, CfgMessages.SHUTDOWN, CfgMessages.shutdown());
    }

    private void sendCryptoPhase(int phase) {
        channel.send(ServiceId.CFG, CfgMessages.CRYPTO, CfgMessages.crypto(phase));
    }

    // --- client requests
    // ------------------------------------------------------------------------------------------------

    public CfgConnection connect(CfgListener listener) {
        return new CfgConnection(listener);
    }

    /**
     * Handles a client's disconnect. The client counts as agreeing to a shutdown that others requested, and its own
     * request is cancelled.
     */
    public void disconnect(CfgConnection connection) {
        negotiation.disconnect(connection);
    }

    /** Subscribes the client to shutdown requests. Always returns {@link StatusCode#OK}. */
    public StatusCode trackStart(CfgConnection connection) {
        negotiation.trackStart(connection);
        return StatusCode.OK;
    }

    /** Unsubscribes the client from shutdown requests. Always returns {@link StatusCode#OK}. */
    public StatusCode trackStop(CfgConnection connection) {
        negotiation.trackStop(connection);
        return StatusCode.OK;
    }

    /** Kills a node. Returns {@link StatusCode#OK}, or {@link StatusCode#NOT_EXIST} if the node is not a member. */
    public StatusCode killNode(int nodeId, String reason) {
        String status = cmap.getString("runtime.members." + Integer.toUnsignedString(nodeId) + ".status");
        if (status == null || !status.equals("joined")) {
            return StatusCode.NOT_EXIST;
        }
        channel.send(ServiceId.CFG, KillNodeMessage.FUNCTION, new KillNodeMessage(nodeId, reason).encode());
        return StatusCode.OK;
    }

    /**
     * Requests a shutdown of this node.
     *
     * @param flags {@link ShutdownNegotiation#REQUEST}, {@link ShutdownNegotiation#REGARDLESS} or
     *     {@link ShutdownNegotiation#IMMEDIATE}
     * @param reply receives {@link StatusCode#OK}, {@link StatusCode#BUSY} or {@link StatusCode#EXIST}, either at once
     *     or after the negotiation
     */
    public void tryShutdown(CfgConnection connection, int flags, Consumer<StatusCode> reply) {
        if (flags == ShutdownNegotiation.IMMEDIATE) {
            sendShutdown();
            reply.accept(StatusCode.OK);
        } else {
            negotiation.begin(connection, flags, reply);
        }
    }

    /**
     * Records a tracking client's answer. Returns {@link StatusCode#OK}, or {@link StatusCode#ACCESS} if no negotiation
     * is in progress.
     */
    public StatusCode replyToShutdown(CfgConnection connection, boolean agrees) {
        return negotiation.answer(connection, agrees);
    }

    /**
     * Makes all nodes reload their configuration.
     *
     * @param reply receives the outcome on this node once its own message is delivered, or {@link StatusCode#TRY_AGAIN}
     *     if too many reloads are pending
     */
    public void reload(Consumer<StatusCode> reply) {
        if (waitingReloads.size() == MAX_WAITING_RELOADS) {
            reply.accept(StatusCode.TRY_AGAIN);
            return;
        }
        reloads++;
        waitingReloads.add(new WaitingReload(reloads, reply));
        channel.send(
                ServiceId.CFG, CfgMessages.RELOAD, CfgMessages.reload(new OriginatingClientId(localNodeId, reloads)));
    }

    /** Returns the id of this node. */
    public int localGet() {
        return localNodeId;
    }

    /**
     * Returns the addresses of a node.
     *
     * @param nodeId 0 for this node
     * @return {@code null} for an unknown node ({@link StatusCode#NOT_EXIST})
     */
    public @Nullable List<IpAddress> nodeAddresses(int nodeId) {
        List<IpAddress> found = addresses.addresses(nodeId == 0 ? localNodeId : nodeId);
        return found.isEmpty() ? null : found;
    }

    public void reopenLogFiles() {
        log(Level.DEBUG, "Reopening logging files");
        host.reopenLogFiles();
    }

    private void log(Level level, String template, Object... arguments) {
        log.log(LogSubsystem.CFG, level, template, arguments);
    }
}

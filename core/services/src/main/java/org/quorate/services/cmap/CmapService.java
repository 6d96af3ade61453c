package org.quorate.services.cmap;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.base.StatusCode;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.base.wire.Endian;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapType;
import org.quorate.config.cmap.CmapValue;
import org.quorate.services.framework.ConfigVersions;
import org.quorate.services.framework.ServiceEngine;
import org.quorate.services.framework.ServiceHost;
import org.quorate.services.framework.ServiceId;
import org.quorate.services.framework.ServiceMessageSender;
import org.quorate.services.framework.SyncParticipant;
import org.quorate.services.framework.SyncProgress;

/**
 * Implements the cmap service (spec 30 §7). Clients read and write the configuration map through it, and nodes compare
 * their configuration versions. A node whose configuration is older than that of the cluster it joins shuts down.
 */
public final class CmapService implements ServiceEngine, SyncParticipant, ConfigVersions {
    private static final String CONFIG_VERSION = "totem.config_version";
    private static final String FORCE_GATHER = "runtime.force_gather";
    private static final List<String> TRIGGERS =
            List.of("runtime.blackbox.dump_flight_data", "runtime.blackbox.dump_state", FORCE_GATHER);
    private static final String IDLE = "no";

    private final int localNodeId;
    private final Cmap cmap;
    private final Log log;
    private final ServiceMessageSender channel;
    private final ServiceHost host;
    private final Map<Integer, Long> versionsInRing = new TreeMap<>();
    private Cmap.@Nullable Tracking versionTracking;
    private Cmap.@Nullable Tracking gatherTracking;

    private long highestVersion;
    private boolean single = true;
    private boolean firstSync = true;

    public CmapService(int localNodeId, Cmap cmap, Log log, ServiceMessageSender channel, ServiceHost host) {
        this.localNodeId = localNodeId;
        this.cmap = cmap;
        this.log = log;
        this.channel = channel;
        this.host = host;
    }

    @Override
    public ServiceId id() {
        return ServiceId.CMAP;
    }

    /** Begins to watch the configuration version. */
    public void start() {
        versionTracking = cmap.track(CONFIG_VERSION, false, (event, key, now, old) -> onVersionChanged());
    }

    /** Creates the keys that trigger an action when they are written (§7.3). */
    public void createTriggers() {
        TRIGGERS.forEach(key -> cmap.set(key, CmapValue.string(IDLE)));
        gatherTracking = cmap.track(FORCE_GATHER, false, (event, key, now, old) -> onForceGather(now));
    }

    private void onForceGather(@Nullable CmapValue value) {
        if (value == null || value.equals(CmapValue.string(IDLE))) {
            return;
        }
        cmap.set(FORCE_GATHER, CmapValue.string(IDLE));
        log.log(LogSubsystem.MAIN, Level.ERROR, "Forcing into GATHER state");
        host.forceGather();
    }

    @Override
    public void stop() {
        if (versionTracking != null) {
            versionTracking.stop();
        }
        if (gatherTracking != null) {
            gatherTracking.stop();
        }
    }

    // --- config version (§7.2)
    // ------------------------------------------------------------------------------------------

    @Override
    public long localVersion() {
        return cmap.getInteger(CONFIG_VERSION, CmapType.U64, 0);
    }

    @Override
    public long announcedVersion(int nodeId) {
        return versionsInRing.getOrDefault(nodeId, 0L);
    }

    private void onVersionChanged() {
        channel.send(ServiceId.CMAP, CmapMulticast.FUNCTION, versionMessage(CmapMulticast.REASON_NEW_VERSION));
    }

    private byte[] versionMessage(int reason) {
        CmapValue value = cmap.get(CONFIG_VERSION);
        CmapMulticast.Item item = value == null
                ? new CmapMulticast.Item(CONFIG_VERSION, CmapMulticast.TYPE_ABSENT, new byte[0])
                : new CmapMulticast.Item(CONFIG_VERSION, value.type().number(), value.toBytes());
        return new CmapMulticast(reason, List.of(item)).encode();
    }

    @Override
    public boolean onMessage(int function, int senderNodeId, Endian order, byte[] buffer, int offset, int length) {
        CmapMulticast message = CmapMulticast.decode(order, buffer, offset, length);
        if (message == null) {
            return false;
        }
        if (message.reason() > CmapMulticast.REASON_NEW_VERSION) {
            log.log(LogSubsystem.CMAP, Level.TRACE, "Received mcast with unknown reason %d", message.reason());
            return true;
        }
        for (CmapMulticast.Item item : message.items()) {
            if (item.key().equals(CONFIG_VERSION)) {
                onVersion(senderNodeId, item.asU64());
            }
        }
        return true;
    }

    private void onVersion(int senderNodeId, long version) {
        log.log(
                LogSubsystem.CMAP,
                Level.TRACE,
                "Received config version %s from node %s",
                Long.toUnsignedString(version),
                Integer.toUnsignedString(senderNodeId));
        if (senderNodeId != localNodeId && Long.compareUnsigned(version, highestVersion) > 0) {
            highestVersion = version;
        }
        versionsInRing.put(senderNodeId, version);
        cmap.set(
                "runtime.members." + Integer.toUnsignedString(senderNodeId) + ".config_version",
                CmapValue.u64(version));
    }

    @Override
    public void syncInit(int[] transitional, int[] members, RingId ringId) {
        single = transitional.length == 0;
        // A member may have reloaded elsewhere, and a message of an aborted round can arrive before its version does.
        versionsInRing.clear();
        highestVersion = localVersion();
    }

    @Override
    public SyncProgress syncProcess() {
        boolean sent =
                channel.trySend(ServiceId.CMAP, CmapMulticast.FUNCTION, versionMessage(CmapMulticast.REASON_SYNC));
        return sent ? SyncProgress.DONE : SyncProgress.UNSENT;
    }

    @Override
    public void syncActivate() {
        if (single) {
            debug("Single node sync -> no action");
            return;
        }
        if (!firstSync) {
            debug("Not first sync -> no action");
            return;
        }
        firstSync = false;
        long ownVersion = localVersion();
        if (ownVersion == 0) {
            debug("My config version is 0 -> no action");
        } else if (highestVersion != ownVersion) {
            log.log(
                    LogSubsystem.CMAP,
                    Level.ERROR,
                    "Received config version (%s) is different than my config version (%s)! Exiting",
                    Long.toUnsignedString(highestVersion),
                    Long.toUnsignedString(ownVersion));
            host.requestShutdown(0);
        }
    }

    @Override
    public void syncAbort() {
        // The versions are exchanged again in the next round.
    }

    // --- client requests (spec 40 §11.3)
    // --------------------------------------------------------------------------------

    /** Works like {@link Cmap#set}, but returns {@link StatusCode#ACCESS} for a key that is read-only for clients. */
    public StatusCode set(String key, CmapValue value) {
        return cmap.isReadOnly(key) ? StatusCode.ACCESS : cmap.set(key, value);
    }

    /**
     * Works like {@link Cmap#delete}, but returns {@link StatusCode#ACCESS} for a key that is read-only for clients.
     */
    public StatusCode delete(String key) {
        return cmap.isReadOnly(key) ? StatusCode.ACCESS : cmap.delete(key);
    }

    /** Works like {@link Cmap#add}, but returns {@link StatusCode#ACCESS} for a key that is read-only for clients. */
    public StatusCode adjust(String key, long delta) {
        return cmap.isReadOnly(key) ? StatusCode.ACCESS : cmap.add(key, delta);
    }

    /** Returns the value of a key, or {@code null} if it does not exist. */
    public @Nullable CmapValue get(String key) {
        return cmap.get(key);
    }

    /** Returns the entries that an iteration started now would visit. */
    public SortedMap<String, CmapValue> iterate(String prefix) {
        return cmap.withPrefix(prefix);
    }

    /** Tracks a key or, if {@code prefix} is set, all keys that begin with it. */
    public Cmap.Tracking track(String key, boolean prefix, Cmap.Tracker tracker) {
        return cmap.track(key, prefix, tracker);
    }

    private void debug(String text) {
        log.log(LogSubsystem.CMAP, Level.DEBUG, text);
    }
}

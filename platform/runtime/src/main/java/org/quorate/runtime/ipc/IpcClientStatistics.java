package org.quorate.runtime.ipc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.WeakHashMap;
import org.quorate.config.cmap.CmapValue;
import org.quorate.ipc.libqb.IpcConnection;
import org.quorate.ipc.libqb.IpcCounters;
import org.quorate.ipc.libqb.IpcServer;
import org.quorate.services.framework.ServiceId;

/** Provides the current values of the stats map keys that describe clients (spec 50 §11). */
final class IpcClientStatistics {
    private static final String CLIENTS = "stats.ipcs.";
    private static final String GLOBAL = CLIENTS + "global.";

    private final Map<ServiceId, IpcServer> servers;

    /** The cached process names. A process has often exited before the end of its connection is reported. */
    private final Map<IpcConnection, String> processNames = new WeakHashMap<>();

    IpcClientStatistics(Map<ServiceId, IpcServer> servers) {
        this.servers = servers;
    }

    /** Adds the client keys that start with the prefix to the node's keys. */
    SortedMap<String, CmapValue> addTo(SortedMap<String, CmapValue> ofNode, String prefix) {
        if (!prefix.startsWith(CLIENTS) && !CLIENTS.startsWith(prefix)) {
            return ofNode; // A query for other keys need not read the process names of all clients.
        }
        TreeMap<String, CmapValue> all = new TreeMap<>();
        long active = 0;
        long closed = 0;
        for (Map.Entry<ServiceId, IpcServer> entry : servers.entrySet()) {
            IpcServer server = entry.getValue();
            active += server.active();
            closed += server.closed();
            server.forEachConnection(connection -> add(all, entry.getKey(), connection));
        }
        all.put(GLOBAL + "active", CmapValue.u64(active));
        all.put(GLOBAL + "closed", CmapValue.u64(closed));
        TreeMap<String, CmapValue> found = new TreeMap<>(ofNode);
        found.putAll(all.subMap(prefix, prefix + Character.MAX_VALUE));
        return found;
    }

    private void add(Map<String, CmapValue> all, ServiceId service, IpcConnection connection) {
        // corosync uses a memory address here. All that matters is that it is unique for each connection.
        String prefix = CLIENTS + "service" + service.number() + '.'
                + Integer.toUnsignedString(connection.peer().pid()) + ".0x" + Long.toHexString(connection.number())
                + '.';
        IpcCounters counters = connection.counters();
        all.put(prefix + "queueing", CmapValue.i32(connection.isQueueing() ? 1 : 0));
        all.put(prefix + "queued", CmapValue.u32((int) counters.queued()));
        all.put(prefix + "sent", CmapValue.u32((int) counters.sentFromQueue()));
        all.put(prefix + "flow_control", CmapValue.u32(counters.flowControlState()));
        all.put(prefix + "flow_control_count", CmapValue.u64(counters.flowControlCount()));
        all.put(
                prefix + "procname",
                CmapValue.string(processNames.computeIfAbsent(
                        connection, each -> processName(each.peer().pid()))));
        all.put(prefix + "invalid_request", CmapValue.u64(0));
        all.put(prefix + "overload", CmapValue.u64(0));
        all.put(prefix + "requests", CmapValue.u64(counters.requests()));
        all.put(prefix + "responses", CmapValue.u64(counters.responses()));
        all.put(prefix + "dispatched", CmapValue.u64(counters.events()));
        all.put(prefix + "send_retries", CmapValue.u64(counters.sendRetries()));
        all.put(prefix + "recv_retries", CmapValue.u64(0));
    }

    /**
     * Returns the process name as the kernel stores it, at most 15 characters, or an empty string if the process has
     * exited or is hidden.
     */
    private static String processName(int pid) {
        try {
            return Files.readString(Path.of("/proc", Integer.toUnsignedString(pid), "comm"))
                    .strip();
        } catch (IOException e) {
            return "";
        }
    }
}

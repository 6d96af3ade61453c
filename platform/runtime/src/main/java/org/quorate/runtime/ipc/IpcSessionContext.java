package org.quorate.runtime.ipc;

import java.util.SortedMap;
import java.util.function.LongSupplier;
import org.quorate.base.log.Log;
import org.quorate.config.cmap.CmapValue;
import org.quorate.engine.LocalClient;
import org.quorate.engine.Node;
import org.quorate.ipc.libqb.RequestRate;
import org.quorate.services.ServiceEngines;
import org.quorate.services.framework.ServiceId;

/**
 * Gives client sessions access to the node. Each request is one input of the node. Sessions only end inside another
 * input while a service is being unloaded.
 */
final class IpcSessionContext {
    private final Node node;
    private final LongSupplier clock;
    private final Log log;
    private final IpcClientStatistics clients;
    private final StatsMapTracker watch = new StatsMapTracker(this::statistics);
    private boolean insideInput;

    IpcSessionContext(Node node, LongSupplier clock, Log log, IpcClientStatistics clients) {
        this.node = node;
        this.clock = clock;
        this.log = log;
        this.clients = clients;
    }

    Node node() {
        return node;
    }

    ServiceEngines services() {
        return node.services();
    }

    /**
     * Returns the rate at which requests may be accepted (spec 40 §6.2). It does not depend on quorum, because all
     * services work without it.
     */
    RequestRate rate(ServiceId service) {
        if (service != ServiceId.VOTEQUORUM && services().gate().isInSync()) {
            return RequestRate.OFF_MULTICAST;
        }
        return switch (node.queueLevel()) {
            case LOW -> RequestRate.FAST;
            case GOOD -> RequestRate.NORMAL;
            case HIGH -> RequestRate.SLOW;
            case CRITICAL -> RequestRate.OFF_MULTICAST;
        };
    }

    /** Returns the current values of the stats map keys that start with the prefix. */
    SortedMap<String, CmapValue> statistics(String prefix) {
        return clients.addTo(node.stats(prefix), prefix);
    }

    /** Returns the trackers of the stats map. */
    StatsMapTracker watch() {
        return watch;
    }

    Log log() {
        return log;
    }

    /** Creates a session, as an input of the node. */
    void open(LocalClient client, int bufferBytes, Runnable connect) {
        node.clientOpened(clock.getAsLong(), client, bufferBytes, connect);
    }

    /** Handles a request, as an input of the node. */
    void request(LocalClient client, int id, byte[] buffer, int offset, int length, Runnable handling) {
        node.clientRequest(clock.getAsLong(), client, id, buffer, offset, length, handling);
    }

    /** Ends a session, either as an input of the node or as part of the current input. */
    void disconnect(LocalClient client, Runnable disconnected) {
        if (insideInput) {
            node.recorder().clientClosedInside(client);
            disconnected.run();
        } else {
            node.clientClosed(clock.getAsLong(), client, disconnected);
        }
    }

    /** Runs an action that calls {@link #disconnect} while the node is already handling an input. */
    void insideInput(Runnable action) {
        insideInput = true;
        try {
            action.run();
        } finally {
            insideInput = false;
        }
    }
}

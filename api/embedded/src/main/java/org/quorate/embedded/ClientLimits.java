package org.quorate.embedded;

import org.quorate.ipc.libqb.EventLimits;

/**
 * Limits how far the clients of an embedded node may fall behind in reading their events. The limits match those for
 * socket clients.
 *
 * @param events the limits for one client
 * @param totalBytes the limit for all clients together; beyond it, the client with the largest backlog is disconnected
 */
record ClientLimits(EventLimits events, long totalBytes) {
    static final ClientLimits GENEROUS = new ClientLimits(EventLimits.GENEROUS, 128L * 1024 * 1024);
}

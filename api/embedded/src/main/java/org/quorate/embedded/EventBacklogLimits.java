package org.quorate.embedded;

import org.quorate.ipc.libqb.IpcEventQueueLimits;

/**
 * Limits how far the clients of an embedded node may fall behind in reading their events. The limits match those for
 * socket clients.
 *
 * @param events the limits for one client
 * @param totalBytes the limit for all clients together; beyond it, the client with the largest backlog is disconnected
 */
record EventBacklogLimits(IpcEventQueueLimits events, long totalBytes) {
    static final EventBacklogLimits GENEROUS = new EventBacklogLimits(IpcEventQueueLimits.GENEROUS, 128L * 1024 * 1024);
}

package org.quorate.services.votequorum;

import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapValue;
import org.quorate.services.framework.ServiceHost;

/**
 * Holds the lower bounds of the expected votes: one for allow_downscale, and one for expected_votes_tracking, which
 * persists across restarts.
 */
final class ExpectedVotesBarriers {
    private final Cmap cmap;
    private final ServiceHost host;
    private int configured;
    private int tracked;

    ExpectedVotesBarriers(Cmap cmap, ServiceHost host) {
        this.cmap = cmap;
        this.host = host;
    }

    /** Returns the barrier from the configuration, or the one that a user has set since. */
    int configured() {
        return configured;
    }

    void setConfigured(int barrier) {
        configured = barrier;
        cmap.set("runtime.votequorum.ev_barrier", CmapValue.u32(barrier));
    }

    /** Returns the highest number of votes ever expected. */
    int tracked() {
        return tracked;
    }

    /** Loads the barrier that an earlier process stored. */
    int loadTracked() {
        tracked = Math.max(0, host.loadExpectedVotesTracking());
        publishTracked();
        return tracked;
    }

    void raiseTracked(int expectedVotes) {
        if (expectedVotes > tracked) {
            tracked = expectedVotes;
            host.storeExpectedVotesTracking(tracked);
            publishTracked();
        }
    }

    private void publishTracked() {
        cmap.set("runtime.votequorum.ev_tracking_barrier", CmapValue.u32(tracked));
    }
}

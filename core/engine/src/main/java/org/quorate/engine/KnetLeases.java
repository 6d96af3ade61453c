package org.quorate.engine;

import org.quorate.knet.LeaseListener;
import org.quorate.knet.MembershipLeases;
import org.quorate.services.framework.MemberLeases;
import org.quorate.services.votequorum.QuorumLease;
import org.quorate.totem.Totem;

/**
 * Connects the leases that knet tracks to the quorum service, which bases decisions on them, and to Totem, which
 * carries out those decisions.
 */
final class KnetLeases implements MemberLeases {
    private final MembershipLeases leases;
    private final Totem totem;

    KnetLeases(MembershipLeases leases, Totem totem) {
        this.leases = leases;
        this.totem = totem;
    }

    void connect(QuorumLease quorum) {
        leases.listen(new LeaseListener() {
            @Override
            public void onLeasesChanged() {
                quorum.review();
            }

            @Override
            public void onSilenceAgreed(int[] silent) {
                quorum.onSilenceAgreed(silent);
            }
        });
    }

    @Override
    public void restrictTo(int[] members) {
        leases.restrictTo(members);
        for (int id : leases.nodesOutside(members)) {
            if (totem.hasExited(id)) {
                leases.release(id);
            }
        }
    }

    @Override
    public long grantedToOutsidersUntilNanos(int[] members) {
        long untilNanos = Long.MIN_VALUE;
        for (int id : leases.nodesOutside(members)) {
            untilNanos = Math.max(untilNanos, leases.grantedUntilNanos(id));
        }
        return untilNanos;
    }

    @Override
    public void admit(int[] members) {
        leases.admit(members);
    }

    @Override
    public void renew() {
        leases.renew();
    }

    @Override
    public boolean isGrantPending() {
        return leases.isGrantPending();
    }

    @Override
    public long heldUntilNanos(int nodeId) {
        return leases.heldUntilNanos(nodeId);
    }

    @Override
    public void evict(int[] silent) {
        for (int id : silent) {
            totem.evict(id, "answers no member on any link, and its lease has expired (totem.silence_timeout)");
        }
    }

    @Override
    public void isolate() {
        totem.isolate();
    }
}

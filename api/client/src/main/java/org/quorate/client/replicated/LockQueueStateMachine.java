package org.quorate.client.replicated;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.client.FencingToken;
import org.quorate.client.Member;

/**
 * The replicated queue of claims on an exclusive resource, in request order. The first claimant holds the resource
 * until it releases it or leaves the group.
 */
final class LockQueueStateMachine implements ReplicatedStateMachine {
    /**
     * A request for the resource.
     *
     * @param number distinguishes the claims of one session
     */
    record Claim(MemberIncarnation session, long number) {}

    /** The claim that holds the resource, with a token that is greater than all tokens granted before. */
    record Holder(Claim claim, FencingToken token) {}

    private static final byte CLAIM = 1;
    private static final byte GIVE_BACK = 2;

    private final List<Claim> queue = new ArrayList<>();
    private @Nullable Holder holder;

    static byte[] claim(long number) {
        return operation(CLAIM, number);
    }

    static byte[] release(long number) {
        return operation(GIVE_BACK, number);
    }

    private static byte[] operation(byte kind, long number) {
        return ByteBuffer.allocate(1 + Long.BYTES).put(kind).putLong(number).array();
    }

    @Override
    public byte apply(MemberIncarnation sender, byte[] operation, FencingToken token) {
        ByteBuffer what = ByteBuffer.wrap(operation);
        boolean isWanted = what.get() == CLAIM;
        Claim claim = new Claim(sender, what.getLong());
        if (!isWanted) {
            queue.remove(claim);
        } else if (!queue.contains(claim)) {
            queue.add(claim);
        }
        grant(token);
        return DONE;
    }

    @Override
    public void begin(List<MemberIncarnation> present, FencingToken token) {
        queue.removeIf(claim -> !present.contains(claim.session()));
        grant(token);
    }

    private void grant(FencingToken token) {
        if (queue.isEmpty()) {
            holder = null;
        } else if (holder == null || !holder.claim.equals(queue.getFirst())) {
            holder = new Holder(queue.getFirst(), token);
        }
    }

    Optional<Holder> holder() {
        return Optional.ofNullable(holder);
    }

    boolean has(Claim claim) {
        return queue.contains(claim);
    }

    @Override
    public void write(DataOutputStream out) throws IOException {
        out.write((holder == null ? FencingToken.NONE : holder.token).toBytes());
        out.writeInt(queue.size());
        for (Claim claim : queue) {
            out.writeInt(claim.session.member().nodeId());
            out.writeInt(claim.session.member().pid());
            out.writeLong(claim.session.incarnation());
            out.writeLong(claim.number);
        }
    }

    @Override
    public void read(DataInputStream in) throws IOException {
        FencingToken token = ReplicaMessage.readToken(in);
        queue.clear();
        for (int count = in.readInt(); count > 0; count--) {
            MemberIncarnation incarnation =
                    new MemberIncarnation(new Member(in.readInt(), in.readInt()), in.readLong());
            queue.add(new Claim(incarnation, in.readLong()));
        }
        holder = queue.isEmpty() ? null : new Holder(queue.getFirst(), token);
    }
}

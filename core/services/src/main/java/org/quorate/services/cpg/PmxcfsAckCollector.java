package org.quorate.services.cpg;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import org.quorate.services.framework.ServiceMessageSender;
import org.quorate.totem.AckCollector;
import org.quorate.totem.PmxcfsCommitStep;
import org.quorate.totem.wire.AckBundle;

/** Turns the acknowledgements on the token into messages of the local pmxcfs (spec 60 §4.10). */
final class PmxcfsAckCollector implements AckCollector {
    private static final int ACK_BUNDLE = 0x5109;
    private static final int ACK_PREVIEW = 0x510a;

    private final int localNodeId;
    private final ServiceMessageSender channel;
    private final BiPredicate<CpgConnection, byte[]> sendAs;

    /** The clients that have joined the database group and have not begun to leave it. There is normally one. */
    private final List<CpgConnection> members = new ArrayList<>();

    /**
     * Creates a collector without members.
     *
     * @param sendAs multicasts a message in a client's name, which is no sign of that client's life, and returns whether there was room
     */
    PmxcfsAckCollector(int localNodeId, ServiceMessageSender channel, BiPredicate<CpgConnection, byte[]> sendAs) {
        this.localNodeId = localNodeId;
        this.channel = channel;
        this.sendAs = sendAs;
    }

    /** Notes what a member's sign of life says about it. */
    void onAlive(CpgConnection member, byte[] payload, int offset, int length) {
        member.readsAckBundles = PmxcfsMessageClassifier.readsBundles(payload, offset, length);
    }

    void add(CpgConnection member) {
        member.readsAckBundles = false;
        members.add(member);
    }

    void remove(CpgConnection client) {
        members.remove(client);
    }

    /** Puts a member's message on the token if it is an acknowledgement, and returns whether it did. */
    boolean carry(CpgConnection member, byte[] payload, int offset, int length) {
        return member.readsAckBundles
                && PmxcfsMessageClassifier.isPlainAck(payload, offset, length)
                && channel.carryAck(member.pid, payload, offset + PmxcfsMessageClassifier.STATE_HEADER_BYTES);
    }

    @Override
    public boolean hasMember() {
        return !members.isEmpty();
    }

    @Override
    public boolean acceptsBundles() {
        for (int i = 0; i < members.size(); i++) {
            if (!members.get(i).readsAckBundles) {
                return false;
            }
        }
        return true;
    }

    @Override
    public boolean multicast(AckBundle acks) {
        if (members.isEmpty()
                || !sendAs.test(members.getFirst(), PmxcfsMessageClassifier.extension(ACK_BUNDLE, acks))) {
            return false;
        }
        channel.onCommitStep(PmxcfsCommitStep.BUNDLE_QUEUED);
        return true;
    }

    @Override
    public void preview(AckBundle acks) {
        CpgConnection member = members.isEmpty() ? null : members.getFirst();
        if (member != null && member.readsAckBundles && member.isReceiving()) {
            byte[] message = PmxcfsMessageClassifier.extension(ACK_PREVIEW, acks);
            member.listener.onMessage(
                    Objects.requireNonNull(member.group), localNodeId, member.pid, message, 0, message.length);
        }
    }
}

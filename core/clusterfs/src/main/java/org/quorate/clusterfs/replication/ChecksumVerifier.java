package org.quorate.clusterfs.replication;

import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.ReplicationEvent;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.message.Decoded;
import org.quorate.clusterfs.message.PmxcfsMessage;
import org.quorate.clusterfs.message.SyncEpoch;
import org.quorate.clusterfs.message.VerifyMessageBody;
import org.quorate.clusterfs.tree.Checksum;

/**
 * Periodically verifies that all members have the same state. The member with the lowest node ID sends a request, and
 * each member computes a checksum when the request is delivered and compares it with the requester's (spec 60 §4.5,
 * §4.8). Unlike pmxcfs, it also verifies after each exchange, and any member of a mixed group may ask.
 */
final class ChecksumVerifier {
    private final ReplicationStateMachine machine;
    private final ReplicatedState replicatedState;
    private final ReplicationSettings settings;

    private long last;
    private long counter;
    private long extraCounter;
    private boolean isUnanswered;
    private long id;
    private SyncEpoch epoch = SyncEpoch.NONE;
    private @Nullable Checksum own;
    /** Whether the last checksum comparison failed. */
    private boolean hasDiffered;

    private boolean isToBeMended;

    ChecksumVerifier(ReplicationStateMachine machine, ReplicatedState replicatedState, ReplicationSettings settings) {
        this.machine = machine;
        this.replicatedState = replicatedState;
        this.settings = settings;
    }

    void start(ClockReading clockReading) {
        last = clockReading.elapsed();
    }

    /** Cancels any outstanding verification after a membership change. */
    void reset() {
        isUnanswered = false;
        epoch = SyncEpoch.NONE;
    }

    void tick(ClockReading clockReading) {
        if (clockReading.elapsed() - last >= settings.verifyEvery()) {
            last = clockReading.elapsed();
            ask();
        }
    }

    void exchangeEnded() {
        if (settings.verifyAfterExchange()) {
            ask();
        }
    }

    /**
     * Returns whether the member should rejoin at once to fix a checksum mismatch, and clears that flag. If a rejoin
     * did not fix the mismatch, each further exchange only makes all members wait, so the next one comes after a pause.
     */
    boolean takeImmediateRejoin() {
        boolean taken = isToBeMended;
        isToBeMended = false;
        return taken;
    }

    /** Leaves the group and joins it again at once, which is the only way to make Proxmox's pmxcfs exchange states. */
    void forceExchange() {
        isToBeMended = true;
        machine.leave();
    }

    private void ask() {
        if (!machine.isVerified() || !machine.isLowest() || machine.mode() != SyncMode.SYNCED) {
            return;
        }
        if (isUnanswered) {
            machine.sink().log(Domain.MAIN, Level.NOTICE, "delay verify request %016X".formatted(counter));
            return;
        }
        isUnanswered = true;
        send(++counter);
    }

    /**
     * Asks for a comparison, whether or not this member is the lowest. A and B ask at once, and a change is ordered between their
     * requests. With equal IDs, the members would compare A's checksum with the one that they took for B, so each ID has its node's.
     */
    void askNow() {
        send(((long) machine.self().nodeId() << 32) + ++extraCounter);
    }

    private void send(long request) {
        if (!machine.sendExchange(PmxcfsMessage.VERIFY_REQUEST, new VerifyMessageBody(request, null).encode())) {
            machine.log(Level.CRIT, "failed to send VERIFY_REQUEST message");
        }
    }

    void requested(CpgProcessId sender, PmxcfsMessage.Exchange message) {
        if (!machine.isVerified()) {
            return;
        }
        switch (VerifyMessageBody.decodeRequest(message.body())) {
            case Decoded.Malformed<VerifyMessageBody>(String reason) -> {
                machine.log(Level.CRIT, reason + " form node " + sender);
                machine.leave();
            }
            case Decoded.Value<VerifyMessageBody>(VerifyMessageBody request) -> take(sender, request, message.epoch());
        }
    }

    private void take(CpgProcessId sender, VerifyMessageBody request, SyncEpoch asked) {
        Checksum checksum = machine.policy().isOutOfStep() ? null : replicatedState.checksum();
        own = checksum;
        epoch = asked;
        id = request.id();
        isUnanswered = false;
        machine.policy().comparisonRequested();
        if (checksum != null && sender.equals(machine.self())) {
            machine.sendExchange(PmxcfsMessage.VERIFY, new VerifyMessageBody(id, checksum).encode());
        }
    }

    void received(CpgProcessId sender, PmxcfsMessage.Exchange message) {
        if (!machine.isVerified()) {
            return;
        }
        switch (VerifyMessageBody.decode(message.body())) {
            case Decoded.Malformed<VerifyMessageBody>(String reason) -> {
                machine.log(Level.CRIT, reason);
                machine.leave();
            }
            case Decoded.Value<VerifyMessageBody>(VerifyMessageBody body) -> compare(sender, body, message.epoch());
        }
    }

    private void compare(CpgProcessId sender, VerifyMessageBody theirs, SyncEpoch theirEpoch) {
        Checksum sum = theirs.checksum();
        if (own == null || sum == null || theirs.id() != id || !theirEpoch.equals(epoch)) {
            machine.log(Level.NOTICE, "skip verification - no checksum saved");
        } else if (own.equals(sum)) {
            hasDiffered = false;
            machine.log(Level.NOTICE, "data verification successful");
        } else {
            isToBeMended = !hasDiffered;
            hasDiffered = true;
            machine.log(
                    new ReplicationEvent.ChecksumMismatch(),
                    Level.CRIT,
                    "wrong checksum %016X != %016X - restarting".formatted(sum.firstWord(), own.firstWord()));
            machine.policy().checksumDiffers(sender);
            machine.leave();
        }
    }
}

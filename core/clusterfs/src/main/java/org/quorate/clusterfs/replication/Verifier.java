package org.quorate.clusterfs.replication;

import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.ReplicationEvent;
import org.quorate.clusterfs.message.Decoded;
import org.quorate.clusterfs.message.Epoch;
import org.quorate.clusterfs.message.Message;
import org.quorate.clusterfs.message.ProcessId;
import org.quorate.clusterfs.message.Verification;
import org.quorate.clusterfs.tree.Checksum;

/**
 * Periodically verifies that all members have the same state. The member with the lowest node ID sends a request, and
 * each member computes a checksum when the request is delivered and compares it with the requester's (spec 60 §4.5,
 * §4.8). Unlike pmxcfs, it also verifies after each exchange.
 */
final class Verifier {
    private final StateMachine machine;
    private final Application application;
    private final Settings settings;

    private long last;
    private long counter;
    private long id;
    private Epoch epoch = Epoch.NONE;
    private @Nullable Checksum own;
    /** Whether the last checksum comparison failed. */
    private boolean hasDiffered;

    private boolean isToBeMended;

    Verifier(StateMachine machine, Application application, Settings settings) {
        this.machine = machine;
        this.application = application;
        this.settings = settings;
    }

    void start(Now now) {
        last = now.elapsed();
    }

    /** Cancels any outstanding verification after a membership change. */
    void reset() {
        id = counter;
        epoch = Epoch.NONE;
    }

    void tick(Now now) {
        if (now.elapsed() - last >= settings.verifyEvery()) {
            last = now.elapsed();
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
    boolean takeMending() {
        boolean taken = isToBeMended;
        isToBeMended = false;
        return taken;
    }

    private void ask() {
        if (!machine.isVerified() || !machine.isLowest() || machine.mode() != Mode.SYNCED) {
            return;
        }
        if (counter != id) {
            machine.sink().log(Domain.MAIN, Level.NOTICE, "delay verify request %016X".formatted(counter));
            return;
        }
        counter++;
        if (!machine.sendExchange(Message.VERIFY_REQUEST, new Verification(counter, null).encode())) {
            machine.log(Level.CRIT, "failed to send VERIFY_REQUEST message");
        }
    }

    void requested(ProcessId sender, Message.Exchange message) {
        if (!machine.isVerified()) {
            return;
        }
        switch (Verification.decodeRequest(message.body())) {
            case Decoded.Malformed<Verification>(String reason) -> {
                machine.log(Level.CRIT, reason + " form node " + sender);
                machine.leave();
            }
            case Decoded.Value<Verification>(Verification request) -> take(sender, request, message.epoch());
        }
    }

    private void take(ProcessId sender, Verification request, Epoch asked) {
        Checksum checksum = machine.policy().isOutOfStep() ? null : application.checksum();
        own = checksum;
        epoch = asked;
        id = request.id();
        if (checksum != null && sender.equals(machine.self())) {
            machine.sendExchange(Message.VERIFY, new Verification(id, checksum).encode());
        }
    }

    void received(Message.Exchange message) {
        if (!machine.isVerified()) {
            return;
        }
        switch (Verification.decode(message.body())) {
            case Decoded.Malformed<Verification>(String reason) -> {
                machine.log(Level.CRIT, reason);
                machine.leave();
            }
            case Decoded.Value<Verification>(Verification verification) -> compare(verification, message.epoch());
        }
    }

    private void compare(Verification theirs, Epoch theirEpoch) {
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
            machine.leave();
        }
    }
}

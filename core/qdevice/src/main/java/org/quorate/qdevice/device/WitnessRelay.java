package org.quorate.qdevice.device;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.base.WitnessRecord;
import org.quorate.base.time.Timer;
import org.quorate.qdevice.wire.QnetMessageType;
import org.quorate.qdevice.wire.TlvOptionType;
import org.quorate.qdevice.wire.TlvOptions;

/** Passes a request of pmxcfs on to each qnetd, and combines their records into one (docs/internals/witness.md). */
final class WitnessRelay {
    /** For how long a server is awaited whose vote this node does not need. */
    private static final long SPARE_WAIT_NANOS = 1_000_000_000L;

    private final QdeviceStateMachine device;
    private final Timer spareWait;

    /** The last answer on each connection. */
    private final Map<QnetdClientConnection, WitnessRecord> records = new HashMap<>();

    private final Set<QnetdClientConnection> awaited = new HashSet<>();
    private @Nullable Consumer<Optional<WitnessRecord>> caller;
    private int sequence;

    WitnessRelay(QdeviceStateMachine device) {
        this.device = device;
        spareWait = device.timers.create("second witness", this::answerIfComplete);
    }

    void ask(WitnessRecord.Request request, Consumer<Optional<WitnessRecord>> next) {
        answer(Optional.empty());
        caller = next;
        sequence++;
        // A's request was held up until the vote had moved to B. If it went through, B would wait for A.
        boolean writes =
                request.revision() == combined().revision() && (device.lastPoll.castsVote() || !device.isContested());
        for (QnetdClientConnection link : device.links) {
            WitnessRecord last = records.get(link);
            // A server without records would take the request for a heartbeat, so it is asked only once.
            if (link.state == QnetdClientConnection.State.CONNECTED && !WitnessRecord.NONE.equals(last)) {
                WitnessRecord.Request own = writes && last != null
                        ? new WitnessRecord.Request(last.revision(), request.isOfPeer(), request.term())
                        : WitnessRecord.Request.READ;
                awaited.add(link);
                link.connection()
                        .send(TlvOptions.numbered(sequence)
                                .with(TlvOptionType.WITNESS_REQUEST, own.text())
                                .as(QnetMessageType.ECHO_REQUEST));
            }
        }
        spareWait.start(SPARE_WAIT_NANOS);
        answerIfComplete();
    }

    void onReply(QnetdClientConnection link, TlvOptions reply) {
        if ((int) reply.number(TlvOptionType.SEQUENCE) == sequence && awaited.remove(link)) {
            records.put(
                    link,
                    WitnessRecord.parse(reply.text(TlvOptionType.WITNESS_RECORD))
                            .orElse(WitnessRecord.NONE));
            answerIfComplete();
        }
    }

    void onDisconnected(QnetdClientConnection link) {
        records.remove(link);
        awaited.remove(link);
        answerIfComplete();
    }

    /** Returns what the server said last; null if it has not been asked on this connection. */
    @Nullable
    WitnessRecord recordOf(QnetdClientConnection link) {
        return records.get(link);
    }

    private void answerIfComplete() {
        List<QnetdClientConnection> needed = device.choice.needed();
        if (spareWait.isArmed() ? awaited.isEmpty() : Collections.disjoint(awaited, needed)) {
            records.keySet().removeAll(awaited);
            awaited.clear();
            // With lms and wait_for_all, the vote outlasts the server, and the node must not wait for an answer.
            boolean isKnown = records.keySet().containsAll(needed) || device.lastPoll.castsVote();
            answer(isKnown ? Optional.of(combined()) : Optional.empty());
        }
    }

    private void answer(Optional<WitnessRecord> record) {
        Consumer<Optional<WitnessRecord>> answered = caller;
        caller = null;
        if (answered != null) {
            answered.accept(record);
        }
    }

    /** One server is enough to hold this node back, and all that have answered must hold the peer back. */
    private WitnessRecord combined() {
        WitnessRecord all = records.values().stream()
                .filter(each -> each.id() != 0)
                .reduce((one, other) -> new WitnessRecord(
                        one.id() + other.id(),
                        one.revision() + other.revision(),
                        Math.max(one.missedHere(), other.missedHere()),
                        Math.min(one.missedByPeer(), other.missedByPeer()),
                        one.isStored() && other.isStored()))
                .orElse(WitnessRecord.NONE);
        long id = records.containsValue(WitnessRecord.NONE)
                ? 0
                : records.size() < device.links.size() ? WitnessRecord.PARTIAL : all.id();
        return new WitnessRecord(id, all.revision(), all.missedHere(), all.missedByPeer(), all.isStored());
    }
}

package org.quorate.services.framework;

import java.util.ArrayDeque;
import org.quorate.totem.AckCollector;
import org.quorate.totem.OrderedSender;
import org.quorate.totem.PmxcfsCommitStep;
import org.quorate.totem.TotemGroup;

/**
 * Sends the services' messages to the ring. A service whose message must not be lost uses {@link #send}: if the ring's
 * queue is full, the message waits here, in order, for the next token. A service that can retry by itself uses
 * {@link #trySend}.
 */
public final class ServiceMessageSender {
    /** With this many waiting messages, the requests that would add more are refused. */
    private static final int MAX_WAITING = 4096;

    private final OrderedSender sender;
    private final ServiceCounters counters;
    private final ArrayDeque<byte[]> waiting = new ArrayDeque<>();

    public ServiceMessageSender(OrderedSender sender, ServiceCounters counters) {
        this.sender = sender;
        this.counters = counters;
    }

    /** Sends one complete message now, or queues it to be sent later in order. */
    public void send(ServiceId service, int function, byte[] message) {
        counters.countSent(service, function);
        if (waiting.isEmpty() && sender.send(TotemGroup.SERVICES, message)) {
            return;
        }
        waiting.add(message);
        sender.requestToken();
    }

    /** Sends one whole message if that is possible now. */
    public boolean trySend(ServiceId service, int function, byte[] message) {
        return trySend(service, function, message, message, 0, 0);
    }

    /** Sends a message of two parts if that is possible now; the bytes are copied. */
    public boolean trySend(
            ServiceId service, int function, byte[] header, byte[] payload, int payloadOffset, int payloadLength) {
        counters.countSent(service, function);
        return waiting.isEmpty() && sender.send(TotemGroup.SERVICES, header, payload, payloadOffset, payloadLength);
    }

    /** Delegates to {@link OrderedSender#onCommitStep}. */
    public void onCommitStep(PmxcfsCommitStep step) {
        sender.onCommitStep(step);
    }

    /** Delegates to {@link OrderedSender#carryAcksFor}. */
    public void carryAcksFor(AckCollector collector) {
        sender.carryAcksFor(collector);
    }

    /** Works like {@link OrderedSender#carryAck}, unless the acknowledgement would overtake a waiting message. */
    public boolean carryAck(int pid, byte[] ack, int offset) {
        return waiting.isEmpty() && sender.carryAck(pid, ack, offset);
    }

    /** Sends as many waiting messages as there is room for, after the token has been passed on. */
    public void onTokenSent() {
        while (!waiting.isEmpty() && sender.send(TotemGroup.SERVICES, waiting.element())) {
            waiting.remove();
        }
        if (!waiting.isEmpty()) {
            sender.requestToken();
        }
    }

    /** Returns whether control messages are waiting for room. Client requests are refused until they have been sent. */
    public boolean isBacklogged() {
        return !waiting.isEmpty();
    }

    /**
     * Returns whether the queue has reached its limit. {@link #send} still accepts messages, because the other nodes
     * must learn of a withdrawn vote or of a client that has left.
     */
    public boolean isFull() {
        return waiting.size() >= MAX_WAITING;
    }

    /** Requests the token, because work is waiting for it. */
    public void requestToken() {
        sender.requestToken();
    }

    /** Runs the action once every member of the ring has received what was delivered here so far. */
    public void whenSafe(Runnable action) {
        sender.whenSafe(action);
    }
}

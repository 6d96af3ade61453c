package org.quorate.simulation.device;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.qdevice.QnetConnection;

/**
 * One end of a simulated TCP connection. No message is lost or reordered; on a cut path, messages wait. TLS has no
 * effect here.
 */
final class SimulatedTcpEndpoint implements QnetConnection {
    private static final long RETRANSMIT_NANOS = 400_000_000;

    private record Segment(long dueNanos, Runnable arrival) {}

    private final SimulatedQnetd server;
    private final int nodeId;
    private final SimulatedEventLoop owner;
    private final Deque<Segment> underWay = new ArrayDeque<>();
    private @Nullable Receiver receiver;
    private @Nullable SimulatedTcpEndpoint other;
    private boolean isClosed;

    private SimulatedTcpEndpoint(SimulatedQnetd server, int nodeId, SimulatedEventLoop owner) {
        this.server = server;
        this.nodeId = nodeId;
        this.owner = owner;
        owner.connections().add(this);
    }

    static SimulatedTcpEndpoint connect(
            SimulatedQnetd server, int nodeId, SimulatedEventLoop device, Receiver receiver) {
        SimulatedTcpEndpoint near = new SimulatedTcpEndpoint(server, nodeId, device);
        near.receiver = receiver;
        near.transmit(() -> {
            if (server.actor().isAlive() && !near.isClosed) {
                SimulatedTcpEndpoint far = new SimulatedTcpEndpoint(server, nodeId, server.actor());
                far.other = near;
                near.other = far;
                far.owner.post(() -> far.receiver = server.accept(far, nodeId));
            } else {
                near.onEnd("Connection refused");
            }
        });
        return near;
    }

    @Override
    public void send(byte[] message) {
        transmit(() -> Optional.ofNullable(other).ifPresent(end -> end.dispatch(to -> to.onMessage(message))));
    }

    @Override
    public void close() {
        isClosed = true;
        owner.connections().remove(this);
        transmit(() -> Optional.ofNullable(other).ifPresent(end -> end.onEnd("")));
    }

    private void onEnd(String failure) {
        dispatch(to -> {
            close();
            to.onClosed(failure);
        });
    }

    private void dispatch(Consumer<Receiver> news) {
        owner.post(() -> {
            if (!isClosed) {
                news.accept(Objects.requireNonNull(receiver));
            }
        });
    }

    private void transmit(Runnable arrival) {
        underWay.add(new Segment(server.cluster.nowNanos() + server.drawLatency(), arrival));
        if (underWay.size() == 1) {
            scheduleNext();
        }
    }

    private void scheduleNext() {
        server.cluster.schedule(underWay.element().dueNanos, this::deliver);
    }

    private void deliver() {
        if (!server.isReachedBy(nodeId)) {
            // A connection that was closed before it was established is not retried forever.
            if (other != null || !isClosed) {
                server.cluster.schedule(server.cluster.nowNanos() + RETRANSMIT_NANOS, this::deliver);
            }
            return;
        }
        underWay.remove().arrival.run();
        if (!underWay.isEmpty()) {
            scheduleNext();
        }
    }

    @Override
    public void startTls() {}

    @Override
    public boolean isCertifiedAs(String name) {
        return true;
    }

    @Override
    public boolean hasSentCertificate() {
        return false;
    }
}

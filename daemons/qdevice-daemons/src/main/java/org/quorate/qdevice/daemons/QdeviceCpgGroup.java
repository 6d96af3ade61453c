package org.quorate.qdevice.daemons;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.quorate.client.Cluster;
import org.quorate.client.ClusterException;
import org.quorate.client.Group;
import org.quorate.client.GroupChange;
import org.quorate.client.GroupListener;
import org.quorate.client.GroupMessage;
import org.quorate.client.Member;
import org.quorate.qdevice.daemons.process.QdeviceEventLoop;
import org.quorate.qdevice.device.QdeviceStateMachine;

/**
 * The QDevice's membership in {@link QdeviceStateMachine#GROUP}. Joining and sending wait for the ring, which may itself wait for
 * the device, so a separate thread does both.
 */
final class QdeviceCpgGroup implements GroupListener {
    private final BlockingQueue<byte[]> unsent = new ArrayBlockingQueue<>(1000);
    private final QdeviceStateMachine qdeviceStateMachine;
    private final QdeviceEventLoop loop;
    private final Consumer<ClusterException> end;

    QdeviceCpgGroup(QdeviceStateMachine machine, QdeviceEventLoop loop, Consumer<ClusterException> end) {
        this.qdeviceStateMachine = machine;
        this.loop = loop;
        this.end = end;
    }

    void join(Cluster cluster) {
        Thread.ofPlatform().daemon().name("group").start(() -> {
            try (Group group = cluster.join(QdeviceStateMachine.GROUP, this)) {
                while (true) {
                    group.send(unsent.take());
                }
            } catch (ClusterException | InterruptedException e) {
                end.accept(new ClusterException("Can't reach the QDevices of the other nodes: " + e.getMessage(), e));
            }
        });
    }

    void send(byte[] message) {
        // If a message is dropped, the server selection starts again.
        boolean _ = unsent.offer(message);
    }

    @Override
    public void onMessage(GroupMessage message) {
        loop.runAndWait(
                () -> qdeviceStateMachine.onGroupMessage(message.sender().nodeId(), message.content()));
    }

    @Override
    public void onChange(GroupChange change) {
        loop.runAndWait(() -> qdeviceStateMachine.onGroup(
                change.members().stream().map(Member::nodeId).collect(Collectors.toSet())));
    }

    @Override
    public void onLost(ClusterException cause) {
        end.accept(cause);
    }
}

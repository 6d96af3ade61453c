package org.quorate.simulation.files;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.base.StatusCode;
import org.quorate.base.wire.Endian;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.message.DcdbExtensionMessage;
import org.quorate.clusterfs.message.PmxcfsGroup;
import org.quorate.clusterfs.message.PmxcfsMessage;
import org.quorate.clusterfs.node.ReplicatedTreeWriter;
import org.quorate.clusterfs.replication.CpgGroupConnection;
import org.quorate.clusterfs.replication.DeliveredMessage;
import org.quorate.engine.CpgConfiguration;
import org.quorate.engine.Node;
import org.quorate.services.cpg.CpgMember;
import org.quorate.simulation.SimulatedNode;
import org.quorate.simulation.files.ProcessScheduler.ConnectionQueue;

/** The cpg connections of a simulated pmxcfs process, one for each group that it has joined. */
final class SimulatedGroupConnections {
    private static final int KEPT_VIEWS = 3;
    private static final int SHORT_LOG_BYTES = 64;
    private static final long LEAVE_NANOS = 2 * ProcessScheduler.SECOND;

    private final SimulatedFileSystem machine;
    private final SimulatedNode node;
    private final CpgProcessId id;
    private final ProcessScheduler scheduler;
    private final SimulatedQuorumConnection quorum;
    private final ReplicatedTreeWriter writing;
    private final boolean agreesToEvictions;
    private final Runnable onInterruption;
    private final Map<PmxcfsGroup, Membership> current = new EnumMap<>(PmxcfsGroup.class);
    private final Map<Long, Membership> clients = new HashMap<>();

    /**
     * The most recent views that this process was given. It may still be working on an earlier one while it waits for a
     * quorum decision.
     */
    private final ArrayDeque<View> views = new ArrayDeque<>();

    private long leftNanos = Long.MIN_VALUE;
    private long quorateDeliveryNanos = -1;

    /**
     * Creates the connections of a process that is in no group yet.
     *
     * @param onInterruption runs when the process starts a new membership in the group that replicates the tree
     */
    SimulatedGroupConnections(
            SimulatedFileSystem machine,
            CpgProcessId id,
            ProcessScheduler scheduler,
            SimulatedQuorumConnection quorum,
            ReplicatedTreeWriter writing,
            boolean agreesToEvictions,
            Runnable onInterruption) {
        this.machine = machine;
        this.node = machine.node();
        this.id = id;
        this.scheduler = scheduler;
        this.quorum = quorum;
        this.writing = writing;
        this.agreesToEvictions = agreesToEvictions;
        this.onInterruption = onInterruption;
    }

    CpgGroupConnection connectionTo(PmxcfsGroup group) {
        return new SimulatedGroupConnection(group);
    }

    /** Returns when the engine last delivered a message to this process while it was quorate; negative if it never has. */
    long quorateDeliveryNanos() {
        return quorateDeliveryNanos;
    }

    /** Returns whether the engine was ever quorate while it delivered a message to the group that this process now works in. */
    boolean wasGroupQuorate() {
        return views.stream().anyMatch(view -> view.wasQuorate && worksIn(view));
    }

    private boolean worksIn(View view) {
        return view.members.equals(Set.copyOf(writing.members(PmxcfsGroup.DCDB)));
    }

    /** Returns whether the process is outside of its group, and has left it at most this many ns ago. */
    boolean hasLeftWithin(long nanos) {
        return !current.containsKey(PmxcfsGroup.DCDB)
                && leftNanos >= machine.all().nowNanos() - nanos;
    }

    /** Sends the queued messages at once, as far as the engine accepts them. */
    void flush() {
        List.copyOf(current.values()).forEach(this::sendNext);
    }

    void close() {
        clients.keySet().forEach(client -> disconnect(client, quorum.engineIncarnation()));
    }

    void engineLost() {
        List.copyOf(current.values()).forEach(this::forget);
        clients.clear();
    }

    /** Makes the next events of the group that replicates the tree wait for the quorum notifications queued so far. */
    void awaitQuorumNotifications() {
        Membership files = current.get(PmxcfsGroup.DCDB);
        if (files != null) {
            files.connectionQueue.continueAfter(quorum.queue());
        }
    }

    void ringChanged(RingId ring) {
        current.values().stream()
                .filter(membership -> membership.isMember)
                .forEach(membership -> notifyRing(membership, ring));
    }

    private void notifyRing(Membership membership, RingId ring) {
        membership.connectionQueue.add(() -> {
            if (current.get(membership.group) == membership) {
                writing.ringChanged(membership.group, ring);
            }
        });
    }

    /** The members of a group between two changes. */
    private static final class View {
        private final Set<CpgProcessId> members;
        private boolean wasQuorate;

        View(List<CpgProcessId> members) {
            this.members = Set.copyOf(members);
        }
    }

    /** One membership in a group, from join to leave. */
    private final class Membership {
        private final PmxcfsGroup group;
        private final long client;
        private final ConnectionQueue connectionQueue = scheduler.newQueue();
        private final ArrayDeque<byte[]> outgoing = new ArrayDeque<>();
        private final NoNeedlessEviction eviction = new NoNeedlessEviction(machine.all(), id.nodeId(), scheduler);
        private boolean isJoined;
        private View view = new View(List.of());
        private boolean isMember;
        private boolean isSending;
        private boolean isLeaving;

        Membership(PmxcfsGroup group, long client) {
            this.group = group;
            this.client = client;
        }
    }

    private final class SimulatedGroupConnection implements CpgGroupConnection {
        private final PmxcfsGroup group;

        SimulatedGroupConnection(PmxcfsGroup group) {
            this.group = group;
        }

        @Override
        public void join() {
            Membership membership = new Membership(group, machine.all().nextClient());
            if (group == PmxcfsGroup.DCDB) {
                onInterruption.run();
                if (agreesToEvictions) {
                    // This stands for the flag with which the real process agrees to evictions in its join.
                    membership.outgoing.add(DcdbExtensionMessage.alive(machine.wallClock()));
                }
            }
            current.put(group, membership);
            scheduler.later(scheduler.latency(), () -> tryToJoin(membership));
        }

        @Override
        public void leave() {
            Membership membership = current.get(group);
            if (membership != null) {
                scheduler.later(scheduler.latency(), () -> tryToLeave(membership));
            }
        }

        @Override
        public boolean multicast(byte[] message) {
            Membership membership = current.get(group);
            if (membership == null) {
                return false;
            }
            boolean isState = message[0] == PmxcfsMessage.STATE && message[1] == 0;
            if (group == PmxcfsGroup.DCDB && isState) {
                byte[] index = new byte[message.length - PmxcfsMessage.STATE_HEADER];
                System.arraycopy(message, PmxcfsMessage.STATE_HEADER, index, 0, index.length);
                machine.store().announce(index);
            }
            if (group == PmxcfsGroup.DCDB) {
                machine.all().sentToTreeGroup(id, message);
            }
            membership.outgoing.add(group == PmxcfsGroup.KVSTORE && isState ? withShortLog(message) : message);
            if (membership.isJoined && !membership.isSending) {
                membership.isSending = true;
                scheduler.later(scheduler.latency(), () -> sendNext(membership));
            }
            return true;
        }
    }

    /**
     * Cuts the cluster log in a state of the status group, which is always empty here. At its full 128 KiB, the buffers of all pairs of
     * nodes would take gigabytes.
     */
    private static byte[] withShortLog(byte[] state) {
        byte[] cut = Arrays.copyOf(state, PmxcfsMessage.STATE_HEADER + SHORT_LOG_BYTES);
        Endian.LITTLE.putInt(cut, PmxcfsMessage.STATE_HEADER, SHORT_LOG_BYTES);
        return cut;
    }

    /** Calls the engine and returns its answer, or null while the engine is not accepting requests. */
    private @Nullable StatusCode ask(EngineCall call) {
        StatusCode[] answer = new StatusCode[1];
        if (quorum.hasEngine()) {
            node.input(running -> answer[0] = call.ask(running, node.clockNanos()));
        }
        return answer[0];
    }

    @FunctionalInterface
    private interface EngineCall {
        StatusCode ask(Node running, long nowNanos);
    }

    private static boolean isToBeTriedAgain(@Nullable StatusCode status) {
        return status == null || status == StatusCode.TRY_AGAIN;
    }

    private void tryToJoin(Membership membership) {
        if (current.get(membership.group) != membership) {
            return;
        }
        if (!quorum.hasEngine()) {
            forget(membership);
            return;
        }
        clients.put(membership.client, membership);
        StatusCode status =
                ask((running, now) -> running.cpgJoin(now, membership.client, id.pid(), membership.group.cpgName()));
        if (isToBeTriedAgain(status)) {
            scheduler.later(ProcessScheduler.RETRY_NANOS, () -> tryToJoin(membership));
        } else if (status == StatusCode.OK) {
            membership.isJoined = true;
            membership.isSending = true;
            sendNext(membership);
        } else {
            disconnect(membership.client, quorum.engineIncarnation());
            forget(membership);
        }
    }

    private void sendNext(Membership membership) {
        while (!membership.outgoing.isEmpty() && !membership.isLeaving && quorum.hasEngine()) {
            byte[] message = membership.outgoing.element();
            StatusCode status =
                    ask((running, now) -> running.cpgSend(now, membership.client, message, 0, message.length));
            if (isToBeTriedAgain(status)) {
                scheduler.later(ProcessScheduler.RETRY_NANOS, () -> sendNext(membership));
                return;
            }
            membership.outgoing.remove();
            if (status != StatusCode.OK) {
                disconnect(membership.client, quorum.engineIncarnation());
                forget(membership);
                return;
            }
        }
        membership.isSending = false;
    }

    private void tryToLeave(Membership membership) {
        membership.isLeaving = true;
        if (!quorum.hasEngine()) {
            forget(membership);
            return;
        }
        StatusCode status = ask((running, now) -> running.cpgLeave(now, membership.client));
        if (isToBeTriedAgain(status)) {
            scheduler.later(ProcessScheduler.RETRY_NANOS, () -> tryToLeave(membership));
        } else if (status == StatusCode.OK) {
            scheduler.later(LEAVE_NANOS, () -> over(membership));
        } else {
            over(membership);
        }
    }

    /** Ends a membership, because the leave was confirmed or has timed out. */
    private void over(Membership membership) {
        if (clients.remove(membership.client) != null) {
            disconnect(membership.client, quorum.engineIncarnation());
        }
        forget(membership);
    }

    private void forget(Membership membership) {
        if (current.remove(membership.group, membership)) {
            if (membership.group == PmxcfsGroup.DCDB) {
                leftNanos = machine.all().nowNanos();
            }
            writing.connectionLost(membership.group);
        }
    }

    /** Closes a connection. A paused engine notices that only when it is resumed. */
    private void disconnect(long client, int incarnation) {
        if (!node.isRunning() || node.incarnation() != incarnation) {
            return;
        }
        if (node.isPaused()) {
            machine.all().schedule(ProcessScheduler.RETRY_NANOS, () -> disconnect(client, incarnation));
        } else {
            node.input(running -> running.cpgDisconnect(node.clockNanos(), client));
        }
    }

    void delivered(long client, CpgProcessId sender, byte[] message) {
        Membership membership = clients.get(client);
        if (membership != null) {
            membership.eviction.delivered(message);
            if (membership.group == PmxcfsGroup.DCDB) {
                machine.all().deliveredInTreeGroup(id.nodeId(), sender, message);
            }
            if (quorum.isEngineQuorate() && membership.group == PmxcfsGroup.DCDB) {
                quorateDeliveryNanos = machine.all().nowNanos();
                membership.view.wasQuorate = true;
            }
            membership.connectionQueue.addMessage(new DeliveredMessage(sender, message), batch -> {
                if (current.get(membership.group) == membership) {
                    writing.delivered(membership.group, batch);
                }
            });
        }
    }

    void changed(long client, CpgConfiguration change) {
        Membership membership = clients.get(client);
        if (membership == null) {
            return;
        }
        List<CpgProcessId> members = change.members().stream()
                .map(member -> new CpgProcessId(member.nodeId(), member.pid()))
                .toList();
        boolean somebodyJoined = !change.joined().isEmpty();
        boolean isOut = change.left().stream().anyMatch(this::isSelf);
        boolean isEvicted = isOut && membership.isMember && !membership.isLeaving;
        if (isEvicted) {
            machine.all().evicted(membership.eviction);
        }
        if (!change.left().isEmpty() && membership.group == PmxcfsGroup.DCDB) {
            machine.all().memberLeft();
        }
        View view = new View(members);
        membership.view = view;
        membership.connectionQueue.addStalling(() -> {
            if (current.get(membership.group) == membership) {
                if (membership.group == PmxcfsGroup.DCDB) {
                    views.addFirst(view);
                }
                // Any number of views may arrive while the process waits for a quorum decision in an earlier one.
                while (views.size() > KEPT_VIEWS && !worksIn(views.getLast())) {
                    views.removeLast();
                }
                writing.membersChanged(membership.group, members, somebodyJoined);
            }
            if (isEvicted || (isOut && membership.isLeaving)) {
                over(membership);
            }
        });
        if (!membership.isMember && members.contains(id)) {
            membership.isMember = true;
            notifyRing(membership, quorum.engineRing());
        }
    }

    private boolean isSelf(CpgMember member) {
        return member.nodeId() == node.nodeId() && member.pid() == id.pid();
    }
}

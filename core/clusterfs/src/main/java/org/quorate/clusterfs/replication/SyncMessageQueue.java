package org.quorate.clusterfs.replication;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.message.PmxcfsMessage;

/** Queues the messages that arrive during a state exchange (spec 60 §4.2, §4.5). */
final class SyncMessageQueue {
    /** A queued message and its raw bytes, which its sender needs to resend it. */
    record Held(CpgProcessId sender, PmxcfsMessage.Normal message, byte[] bytes) {}

    /** The main queue, in ascending order of count; messages with equal counts are in order of arrival. */
    private List<Held> queue = new ArrayList<>();

    /** The messages from synced members that arrive while this member is being updated, in order of arrival. */
    private final Queue<Held> syncQueue = new ArrayDeque<>();

    private boolean somebodyLeft;

    /** Records a membership change. It must be called before anything else handles the change. */
    void membersChanged(Collection<CpgProcessId> before, Collection<CpgProcessId> after) {
        somebodyLeft = !queue.isEmpty() && (somebodyLeft || !after.containsAll(before));
    }

    /** Returns whether a member that has seen the queued messages has left. */
    boolean mayBeAppliedElsewhere() {
        return somebodyLeft;
    }

    /** Returns the queued messages of one sender. */
    List<Held> from(CpgProcessId sender) {
        return Stream.concat(queue.stream(), syncQueue.stream())
                .filter(message -> message.sender().equals(sender))
                .toList();
    }

    void insert(Held held) {
        int position = queue.size();
        while (position > 0
                && Long.compareUnsigned(
                                queue.get(position - 1).message().count(),
                                held.message().count())
                        > 0) {
            position--;
        }
        queue.add(position, held);
    }

    void append(Held held) {
        syncQueue.add(held);
    }

    int size() {
        return queue.size();
    }

    /** Removes and returns all messages of the main queue. */
    List<Held> take() {
        List<Held> taken = queue;
        queue = new ArrayList<>();
        return taken;
    }

    /** Puts back messages that were taken but must keep waiting, ahead of those that have arrived since. */
    void putBack(List<Held> waiting) {
        List<Held> later = queue;
        queue = new ArrayList<>(waiting);
        later.forEach(this::insert);
    }

    List<Held> takeSyncQueue() {
        List<Held> taken = new ArrayList<>(syncQueue);
        syncQueue.clear();
        return taken;
    }

    void dropSyncQueue() {
        syncQueue.clear();
    }
}

package org.quorate.qdevice.device;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.base.time.Timer;

/**
 * Selects which of two qnetd servers decides a split. The servers know nothing of each other, so each could give the
 * vote to a different partition. Any two nodes must therefore depend on a common server at all times.
 *
 * <p>A node initially needs the votes of both. When it receives a query, it needs both again, and answers with the
 * servers that it can reach. Once it has the answers of <em>all</em> nodes to the latest query, it selects the first
 * server that all can reach. Two nodes that need one server each have both answered the other's latest query. Because
 * all nodes receive queries in the same order, that is the same query, with the same answers. Nothing has to be
 * persisted.
 *
 * <pre>
 * offset  bytes
 *      0      8  random number of the query
 *      8      4  hash of the two addresses
 *     12      1  in an answer: bit 0 for the first server, bit 1 for the second; -1 in a query
 * </pre>
 */
final class QnetdServerSelector {
    private static final int BYTES = 13;
    private static final int CALL = -1;

    private final QdeviceStateMachine qdeviceStateMachine;
    private final int addresses;
    private final Timer review;
    private final Map<Integer, Integer> answers = new HashMap<>();

    private Set<Integer> listening = Set.of();
    private OptionalLong call = OptionalLong.empty();
    private @Nullable QnetdClientConnection chosen;
    private boolean isRetired;

    QnetdServerSelector(QdeviceStateMachine machine) {
        this.qdeviceStateMachine = machine;
        addresses = machine.settings.servers.toString().hashCode();
        review = machine.timers.create("choice of a server", this::review);
    }

    /** Returns the servers whose votes a contested partition needs. It needs all of them. */
    List<QnetdClientConnection> needed() {
        return chosen == null ? qdeviceStateMachine.links : List.of(chosen);
    }

    void onGroup(Set<Integer> nodeIds) {
        listening = nodeIds;
        review.start(0);
    }

    /**
     * Abandons the selection because the configured servers have changed. A has selected the first server, and B
     * restarts with a configuration that has only the second. B is not bound by the old selection, so A must need both
     * again.
     */
    void retire() {
        isRetired = true;
        chosen = null;
    }

    private int reached() {
        return IntStream.range(0, qdeviceStateMachine.links.size())
                .filter(index -> qdeviceStateMachine.links.get(index).state == QnetdClientConnection.State.CONNECTED)
                .map(index -> 1 << index)
                .sum();
    }

    private int reachedByAll() {
        return answers.values().stream().reduce(-1, (some, others) -> some & others);
    }

    private void review() {
        review.start(QdeviceSettings.nanos(qdeviceStateMachine.settings.pollMillis()));
        // The selected server fails. Without a new query no half could win a split, although all nodes reach the other
        // one. But if this node's last answer is still true, asking again would only bring the same result.
        boolean isSettled = chosen != null
                && ((chosen.state == QnetdClientConnection.State.CONNECTED && reachedByAll() != 0)
                        || answers.getOrDefault(qdeviceStateMachine.settings.nodeId, CALL) == reached());
        // B is down, and A runs on the vote of the selected server. A query that B cannot answer would leave A needing
        // both servers, and without quorum if the other one is down.
        if (!isSettled && !isRetired && listening.containsAll(qdeviceStateMachine.partition.everybody())) {
            send(qdeviceStateMachine.random.nextLong(), CALL);
        }
    }

    private void send(long number, int content) {
        qdeviceStateMachine.host.multicast(ByteBuffer.allocate(BYTES)
                .putLong(number)
                .putInt(addresses)
                .put((byte) content)
                .array());
    }

    void onMessage(int sender, byte[] message) {
        ByteBuffer bytes = ByteBuffer.wrap(message);
        // A node with other addresses means other servers by the same bits, so its answer must not complete a
        // selection.
        if (isRetired || message.length != BYTES || bytes.getInt(Long.BYTES) != addresses) {
            return;
        }
        int content = message[BYTES - 1];
        if (content == CALL) {
            // The selection is given up before the answer is sent. With that answer B may select the second server, and
            // the ring may split before this node has B's answer. If it still relied on the first alone, each side
            // would have a server of its own.
            call = OptionalLong.of(bytes.getLong(0));
            answers.clear();
            chosen = null;
            qdeviceStateMachine.vote();
            send(bytes.getLong(0), reached());
        } else if (chosen == null && call.equals(OptionalLong.of(bytes.getLong(0)))) {
            answers.put(sender, content);
            // A majority of the answers is not enough: a node that has missed the query still relies on the earlier
            // server.
            if (answers.keySet().containsAll(qdeviceStateMachine.partition.everybody())) {
                chosen = qdeviceStateMachine.links.get(reachedByAll() == 0b10 ? 1 : 0);
                qdeviceStateMachine.host.log(
                        Level.NOTICE, "All nodes agree that qnetd " + chosen.address + " decides splits");
                qdeviceStateMachine.vote();
            }
        }
    }
}

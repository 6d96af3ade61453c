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
 * Which of two servers decides a split. They know nothing of each other, so each could give the vote to another half. Any two nodes must therefore
 * depend on a common server, at all times.
 *
 * <p>A node needs both until it knows better. When it hears a call it needs both again, and answers which servers it reaches. With the answers of
 * <em>all</em> nodes to its latest call it takes the first server that all reach. Two nodes that need one server each have both answered the other's
 * latest call; as all hear calls in one order, that is the same call, with the same answers. Nothing has to be stored.
 *
 * <pre>
 * offset  bytes
 *      0      8  the call's number, random
 *      8      4  hash of the two addresses
 *     12      1  in an answer: bit 0 for the first server, bit 1 for the second; -1 in a call
 * </pre>
 */
final class ServerChoice {
    private static final int BYTES = 13;
    private static final int CALL = -1;

    private final Device device;
    private final int addresses;
    private final Timer review;
    private final Map<Integer, Integer> answers = new HashMap<>();

    private Set<Integer> listening = Set.of();
    private OptionalLong call = OptionalLong.empty();
    private @Nullable ServerLink chosen;
    private boolean isRetired;

    ServerChoice(Device device) {
        this.device = device;
        addresses = device.settings.servers.toString().hashCode();
        review = device.timers.create("choice of a server", this::review);
    }

    /** Those whose votes a contested partition needs, all of them. */
    List<ServerLink> needed() {
        return chosen == null ? device.links : List.of(chosen);
    }

    void onGroup(Set<Integer> nodeIds) {
        listening = nodeIds;
        review.start(0);
    }

    /** The configuration names other servers now. A device that starts with it is bound by no choice. */
    void retire() {
        isRetired = true;
        chosen = null;
    }

    private int reached() {
        return IntStream.range(0, device.links.size())
                .filter(index -> device.links.get(index).state == ServerLink.State.CONNECTED)
                .map(index -> 1 << index)
                .sum();
    }

    private int reachedByAll() {
        return answers.values().stream().reduce(-1, (some, others) -> some & others);
    }

    private void review() {
        review.start(DeviceSettings.nanos(device.settings.pollMillis()));
        boolean isSettled = chosen != null
                && ((chosen.state == ServerLink.State.CONNECTED && reachedByAll() != 0)
                        || answers.getOrDefault(device.settings.nodeId, CALL) == reached());
        // a call that not all can answer would leave the others in need of both
        if (!isSettled && !isRetired && listening.containsAll(device.partition.everybody())) {
            send(device.random.nextLong(), CALL);
        }
    }

    private void send(long number, int content) {
        device.host.multicast(ByteBuffer.allocate(BYTES)
                .putLong(number)
                .putInt(addresses)
                .put((byte) content)
                .array());
    }

    void onMessage(int sender, byte[] message) {
        ByteBuffer bytes = ByteBuffer.wrap(message);
        if (isRetired || message.length != BYTES || bytes.getInt(Long.BYTES) != addresses) {
            return;
        }
        int content = message[BYTES - 1];
        if (content == CALL) {
            call = OptionalLong.of(bytes.getLong(0));
            answers.clear();
            chosen = null;
            device.vote();
            send(bytes.getLong(0), reached());
        } else if (chosen == null && call.equals(OptionalLong.of(bytes.getLong(0)))) {
            answers.put(sender, content);
            if (answers.keySet().containsAll(device.partition.everybody())) {
                chosen = device.links.get(reachedByAll() == 0b10 ? 1 : 0);
                device.host.log(Level.NOTICE, "All nodes agree that qnetd " + chosen.address + " decides");
                device.vote();
            }
        }
    }
}

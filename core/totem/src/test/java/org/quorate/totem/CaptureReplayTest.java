package org.quorate.totem;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.base.RandomSource;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogEvent;
import org.quorate.base.log.LogSubsystem;
import org.quorate.base.time.TimerQueue;
import org.quorate.base.wire.Endian;
import org.quorate.config.TotemParameters;
import org.quorate.totem.wire.McastMessage;
import org.quorate.totem.wire.MessageType;
import org.quorate.totem.wire.TotemHeader;

/**
 * Takes the place of a corosync node in a captured scenario: the node under test receives the packets that corosync
 * received, and must send the same packets, byte for byte. The exceptions are the retransmit flag of a ring's first
 * tokens (spec 20 §5.4, remedy 2), and timers, which need not expire in the same microsecond.
 */
class CaptureReplayTest {
    /** The node under test, whose inputs the test supplies directly. */
    private static final class NodeUnderTest implements TotemTransport, TotemListener, Log {
        final TimerQueue timers = new TimerQueue();
        final List<byte[]> sent = new ArrayList<>();
        final List<String> log = new ArrayList<>();
        final Totem totem;
        private final boolean target;

        NodeUnderTest(int id, TotemParameters parameters, long storedSeq, boolean target) {
            this.target = target;
            totem = new Totem(
                    id,
                    parameters,
                    storedSeq,
                    timers,
                    this,
                    RandomSource.seeded(1),
                    this,
                    seq -> log.add("store " + seq),
                    this);
        }

        void at(long micros) {
            long nanos = micros * 1000;
            while (timers.nextDeadlineNanos() <= nanos) {
                timers.setNow(timers.nextDeadlineNanos());
                timers.expireNext();
                drain();
            }
            timers.setNow(nanos);
        }

        void drain() {
            while (totem.runLocal()) {
                // Each message may queue another.
            }
        }

        @Override
        public void unicast(int targetNodeId, byte[] buffer, int offset, int length) {
            sent.add(Arrays.copyOfRange(buffer, offset, offset + length));
        }

        @Override
        public void multicast(byte[] buffer, int offset, int length) {
            sent.add(Arrays.copyOfRange(buffer, offset, offset + length));
        }

        @Override
        public boolean usesTargetNodeId() {
            return target;
        }

        @Override
        public void onConfigurationChange(ConfigurationChange change) {
            if (change.kind() == ConfigurationChange.Kind.REGULAR) {
                totem.synchronizationComplete();
            }
        }

        @Override
        public void onMessage(TotemGroup group, int sender, Endian order, byte[] buffer, int offset, int length) {}

        @Override
        public void onTokenSent() {}

        @Override
        public boolean isEnabled(LogSubsystem subsystem, Level level) {
            return true;
        }

        @Override
        public void log(LogSubsystem subsystem, Level level, String template, Object... arguments) {
            log.add(new LogEvent(0, subsystem, level, template, Arrays.asList(arguments)).text());
        }
    }

    private static MessageType typeOf(byte[] message) {
        MessageType type = MessageType.of(TotemHeader.type(message, 0));
        if (type == null) {
            throw new AssertionError("unknown type");
        }
        return type;
    }

    /** Queues the parts of a packet that corosync sent. Only complete messages are supported. */
    private static void sendParts(Totem totem, byte[] packet) {
        int payload = McastMessage.HEADER_BYTES;
        int count = PackedMessageLayout.count(packet, payload, Endian.LITTLE);
        int at = payload + PackedMessageLayout.FIXED_BYTES + 2 * count;
        for (int i = 0; i < count; i++) {
            int length = PackedMessageLayout.partLength(packet, payload, i, Endian.LITTLE);
            TotemGroup group = PackedMessageLayout.isName(TotemGroup.SERVICES, packet, at + 4, 1)
                    ? TotemGroup.SERVICES
                    : TotemGroup.SYNC;
            int header = PackedMessageLayout.groupHeader(group).length;
            assertThat(totem.send(group, new byte[0], packet, at + header, length - header))
                    .isTrue();
            at += length;
        }
    }

    private static byte[] comparable(byte[] message) {
        byte[] copy = message.clone();
        if (typeOf(copy) == MessageType.ORF_TOKEN) {
            Endian.LITTLE.putInt(copy, 49, 0);
        }
        return copy;
    }

    /** Filters out joins and merge detects. Timers send them, so their number does not matter. */
    private static List<byte[]> withoutTimed(List<byte[]> messages) {
        return messages.stream()
                .filter(message ->
                        typeOf(message) != MessageType.MEMB_JOIN && typeOf(message) != MessageType.MEMB_MERGE_DETECT)
                .map(CaptureReplayTest::comparable)
                .toList();
    }

    private static void assertSame(List<byte[]> ours, List<byte[]> theirs) {
        List<byte[]> a = withoutTimed(ours);
        List<byte[]> b = withoutTimed(theirs);
        for (int i = 0; i < Math.min(a.size(), b.size()); i++) {
            assertThat(TotemMessageFormatter.of(a.get(i)))
                    .as("message %d", i)
                    .isEqualTo(TotemMessageFormatter.of(b.get(i)));
            assertThat(a.get(i)).as("message %d", i).isEqualTo(b.get(i));
        }
        assertThat(a.size()).isEqualTo(b.size()).isGreaterThan(80);
        assertThat(a.stream()
                        .filter(message -> typeOf(message) == MessageType.MCAST)
                        .count())
                .isEqualTo(10);
    }

    /**
     * Replays node 1 of k1-start, which is alone in ring 1.5 after six messages and then meets nodes 2 and 3. Quorate
     * must send every commit token, ORF token and multicast that corosync sent.
     */
    @Test
    void representativeOfAStartingCluster() {
        List<TotemPcapReader.Frame> frames = TotemPcapReader.read("vectors/pcap/k1-start.n1.pcap", true);
        NodeUnderTest nodeUnderTest = new NodeUnderTest(1, VirtualCluster.parameters(3), 0, true);
        long first = frames.getFirst().micros();
        nodeUnderTest.timers.setNow(1000);
        nodeUnderTest.totem.start();
        nodeUnderTest.drain();
        for (int i = 0; i < 6; i++) {
            nodeUnderTest.totem.send(TotemGroup.SERVICES, new byte[0], new byte[10], 0, 10);
            nodeUnderTest.drain();
        }
        nodeUnderTest.sent.clear();

        List<byte[]> theirs = new ArrayList<>();
        for (int i = 0; i < frames.size(); i++) {
            TotemPcapReader.Frame frame = frames.get(i);
            if (frame.from() == 1) {
                if (!isRepeatedMulticast(frames, i)) {
                    theirs.add(frame.message());
                }
                continue;
            }
            if (frame.to() != 1) {
                continue;
            }
            for (int n = i + 1; n < frames.size() && frames.get(n).from() == 1; n++) {
                if (typeOf(frames.get(n).message()) == MessageType.MCAST && !isRepeatedMulticast(frames, n)) {
                    sendParts(nodeUnderTest.totem, frames.get(n).message());
                }
            }
            nodeUnderTest.at(2_000_000 + frame.micros() - first);
            nodeUnderTest.totem.onPacket(frame.message(), 0, frame.message().length);
            nodeUnderTest.drain();
        }
        assertSame(nodeUnderTest.sent, theirs);
        assertThat(nodeUnderTest.log)
                .contains(
                        "A new membership (1.5) was formed. Members joined: 1",
                        "A new membership (1.9) was formed. Members joined: 2",
                        "A new membership (1.d) was formed. Members joined: 3");
    }

    /** Returns whether the frame is the same message, sent to another destination. */
    private static boolean isRepeatedMulticast(List<TotemPcapReader.Frame> frames, int index) {
        TotemPcapReader.Frame frame = frames.get(index);
        if (typeOf(frame.message()) == MessageType.ORF_TOKEN
                || typeOf(frame.message()) == MessageType.MEMB_COMMIT_TOKEN) {
            return false;
        }
        for (int i = index - 1; i >= 0 && frame.micros() - frames.get(i).micros() < 20_000; i--) {
            TotemPcapReader.Frame earlier = frames.get(i);
            if (earlier.from() == frame.from()
                    && earlier.to() != frame.to()
                    && Arrays.equals(earlier.message(), frame.message())) {
                return true;
            }
        }
        return false;
    }
}

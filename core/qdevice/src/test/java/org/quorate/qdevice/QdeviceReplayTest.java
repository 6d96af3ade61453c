package org.quorate.qdevice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.base.RandomSource;
import org.quorate.base.RingId;
import org.quorate.base.log.Level;
import org.quorate.base.time.TimerQueue;
import org.quorate.qdevice.device.QdeviceOutputs;
import org.quorate.qdevice.device.QdeviceSettings;
import org.quorate.qdevice.device.QdeviceStateMachine;
import org.quorate.qdevice.device.QdeviceStatusFormatter;
import org.quorate.qdevice.server.QnetdServer;
import org.quorate.qdevice.server.QnetdSettings;
import org.quorate.qdevice.server.QnetdStatusFormatter;
import org.quorate.qdevice.wire.HeuristicsResult;
import org.quorate.qdevice.wire.QnetNodeListEntry;
import org.quorate.qdevice.wire.TlsMode;

/** Checks that devices with a server send and display the same as corosync-qdevice and corosync-qnetd did. */
class QdeviceReplayTest {
    private static final String PLAIN = "timeout=2500 net.tls=off";

    private final TimerQueue timers = new TimerQueue();
    private final List<Machine> machines = new ArrayList<>();
    private QnetdServer server = new QnetdServer(QnetdSettings.of(TlsMode.SUPPORTED), timers, (_, _) -> {});

    private final class Machine implements QdeviceOutputs {
        final QdeviceStateMachine qdeviceStateMachine;
        final List<String> sent = new ArrayList<>();
        final List<String> log = new ArrayList<>();
        private final int id;
        Runnable exchange = () -> {};
        QnetConnection.@Nullable Receiver link;
        UnaryOperator<byte[]> damage = message -> message;
        boolean votes;
        boolean hasFailed;

        /**
         * Creates a node.
         *
         * @param keys the keys under quorum.device
         */
        Machine(int id, String keys) throws InvalidSettingException {
            this.id = id;
            Map<String, String> map = new HashMap<>(Map.of(
                    "totem.cluster_name",
                    "qdtest",
                    "totem.config_version",
                    "3",
                    "runtime.votequorum.this_node_id",
                    "" + id,
                    "nodelist.node.0.ring0_addr",
                    "0.0.0.1",
                    "nodelist.node.1.name",
                    "n2",
                    "nodelist.node.1.nodeid",
                    "2"));
            for (String pair :
                    ("model=net votes=1 net.host=10.78.0.9 heuristics.exec_a=/bin/true heuristics.interval=1000 "
                                    + keys)
                            .split(" ")) {
                map.put("quorum.device." + pair.split("=")[0], pair.split("=")[1]);
            }
            QdeviceAdvancedSettings advanced = QdeviceAdvancedSettings.ofDevice();
            advanced.set("net_test_algorithm_enabled=on", log::add);
            qdeviceStateMachine = new QdeviceStateMachine(
                    new QdeviceSettings(map, advanced), map, this, timers, RandomSource.seeded(id));
            qdeviceStateMachine.onExpectedVotes(3);
            machines.add(this);
            qdeviceStateMachine.onRing(new RingId(1, 9), List.of(1, 2));
            count(true);
        }

        void count(boolean isTogether) {
            qdeviceStateMachine.onQuorum(
                    isTogether || votes,
                    List.of(
                            new QnetNodeListEntry(3 - id, 0, isTogether ? 1 : 2),
                            new QnetNodeListEntry(id, 0, 1),
                            new QnetNodeListEntry(0, 0, 1)));
        }

        @Override
        public QnetConnection connect(int index, QnetConnection.Receiver receiver) {
            RecordingQnetConnection near = new RecordingQnetConnection();
            RecordingQnetConnection far = new RecordingQnetConnection();
            QnetConnection.Receiver conversation = server.accept(far, "somewhere");
            link = receiver;
            exchange = () -> {
                while (!near.sent.isEmpty() && !far.isClosed) {
                    sent.add(HexFormat.of().formatHex(near.sent.element()));
                    conversation.onMessage(near.sent.remove());
                }
                while (!far.sent.isEmpty() && !near.isClosed) {
                    receiver.onMessage(damage.apply(far.sent.remove()));
                }
            };
            return near;
        }

        @Override
        public void poll(boolean castsVote, RingId ring) {
            votes = castsVote;
        }

        @Override
        public void multicast(byte[] message) {
            throw new AssertionError("it has one server");
        }

        @Override
        public void runHeuristics(Map<String, String> commands, Consumer<HeuristicsResult> result) {
            timers.create("commands", () -> result.accept(HeuristicsResult.PASS))
                    .start(0);
        }

        @Override
        public void abandonHeuristics() {}

        @Override
        public void fail() {
            hasFailed = true;
        }

        @Override
        public void log(Level level, String text) {
            log.add(text);
        }
    }

    private void run(double seconds) {
        for (int step = 0; step < seconds * 100; step++) {
            QdeviceRecordings.advance(timers, 0.01);
            machines.forEach(machine -> machine.exchange.run());
        }
    }

    private void form(String keys) throws InvalidSettingException {
        for (int id = 1; id <= 2; id++) {
            Machine _ = new Machine(id, keys);
            run(4);
        }
    }

    private void split() {
        machines.forEach(
                machine -> machine.qdeviceStateMachine.onRing(new RingId(machine.id, 0xd), List.of(machine.id)));
        run(4);
        machines.forEach(machine -> machine.count(false));
        run(0.1);
    }

    private void heal() {
        machines.forEach(machine -> machine.qdeviceStateMachine.onRing(new RingId(1, 0x11), List.of(1, 2)));
        machines.forEach(machine -> machine.count(true));
        run(1);
    }

    @Test
    void itsRequestsAreTheRecordedOnes() throws InvalidSettingException {
        form(PLAIN);
        split();
        heal();
        // The numbers of Echo requests depend on time, and those of confirmations on the server.
        Predicate<String> isRequest = hex -> hex.matches("000[036a].*");
        assertThat(machines.getFirst().sent.stream().filter(isRequest))
                .containsExactlyElementsOf(QdeviceRecordings.read("captures/ffsplit2.messages")
                        .valueStream()
                        .filter(event -> event.path("client").asText().startsWith("10.78.0.1:"))
                        .map(event -> event.path("hex").asText())
                        .filter(isRequest)
                        .toList());
    }

    @Test
    void theToolsShowFfsplit() throws InvalidSettingException {
        form("timeout=2500 net.tie_breaker=2 net.force_ip_version=4 heuristics.mode=on");
        assertShown("2 nodes, ffsplit");
        assertShown("cluster filter");
        assertShown("unknown cluster filter");
        split();
        assertShown("same, split");
        heal();
        Objects.requireNonNull(machines.getFirst().link).onClosed("");
        assertShown("same, qnetd stopped");
    }

    @ParameterizedTest
    @CsvSource({"lms, sync", "test, off"})
    void theToolsShowTheOthers(String algorithm, String heuristics) throws InvalidSettingException {
        server = new QnetdServer(
                new QnetdSettings("10.78.0.9", 5403, TlsMode.UNSUPPORTED, true, 7, QdeviceAdvancedSettings.ofServer()),
                timers,
                (_, _) -> {});
        form(PLAIN + " net.algorithm=" + algorithm + " heuristics.mode=" + heuristics);
        assertShown("2 nodes, " + algorithm);
    }

    private void assertShown(String state) {
        assertThat(QdeviceRecordings.read("tool-outputs")
                        .valueStream()
                        .filter(run -> run.path("state").asText().startsWith(state)
                                && run.path("command").asText().contains("-tool -")
                                && run.path("exit_status").asInt() == 0))
                .isNotEmpty()
                .allSatisfy(run -> {
                    String[] words = run.path("command").asText().split(" ");
                    String recorded = run.path("stdout")
                            .asText()
                            .replaceAll("2026-\\S+", "some time")
                            .replaceAll("(?<=Client address:\t\t).*", "somewhere");
                    boolean verbose = words[1].endsWith("v");
                    String ofServer = words[1].startsWith("-s")
                            ? QnetdStatusFormatter.summary(server, verbose)
                            : QnetdStatusFormatter.list(server, verbose, words.length > 2 ? words[3] : "");
                    assertThat(
                                    words[0].contains("qnetd")
                                            ? ofServer
                                            : QdeviceStatusFormatter.of(
                                                    machines.get(recorded.contains("Node ID:\t\t1") ? 0 : 1)
                                                            .qdeviceStateMachine,
                                                    verbose,
                                                    _ -> "some time"))
                            .isEqualTo(recorded);
                });
    }

    @Test
    void aVoteRunsOutWhenTheServerWouldGiveItAway() throws InvalidSettingException {
        form(PLAIN);
        split();
        Machine winner = machines.getFirst();
        winner.exchange = () -> {};
        run(2.8);
        assertThat(winner.votes).isTrue();
        run(0.2);
        assertThat(winner.votes).isFalse();
        run(5.8);
        assertThat(machines.getLast().votes).isFalse();
    }

    @Test
    void itEndsWhenTheServerDemandsTls() throws InvalidSettingException {
        server = new QnetdServer(QnetdSettings.of(TlsMode.REQUIRED), timers, (_, _) -> {});
        Machine machine = new Machine(1, PLAIN);
        run(0.1);
        assertThat(machine.hasFailed).isTrue();
        assertThat(machine.log).containsExactly("Incompatible tls configuration (server 2 client 0) (10.78.0.9:5403)");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "votes=2; is set to 1!",
                "net.port=0; range 1-65535",
                "net.algorithm=LMS; Unknown decision algorithm LMS",
                "net.tie_breaker=0; valid_node_id",
                "net.tls=maybe; net.tls value is not valid.",
                "heuristics.timeout=999; <1000,120000>",
                "net.second_host=10.78.0.9; must not be the same server as host"
            })
    void aWrongSettingIsNamed(String key, String words) {
        assertThatThrownBy(() -> new Machine(1, key))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageEndingWith(words);
    }

    /** After any corrupt answers, the device votes again once the answers are valid. */
    @Property(tries = 200)
    void damagedAnswersDoNoLastingHarm(@ForAll long seed) throws InvalidSettingException {
        QdeviceReplayTest fresh = new QdeviceReplayTest();
        RandomSource random = RandomSource.seeded(seed);
        Machine machine = fresh.new Machine(1, PLAIN + " net.algorithm=lms");
        machine.damage = message -> {
            if (random.nextInt(4) == 0) {
                message[random.nextInt(message.length)] = (byte) random.nextInt(24);
            }
            return message;
        };
        fresh.run(10);
        machine.damage = message -> message;
        fresh.run(10);
        fresh.heal();
        assertThat(machine.votes).isTrue();
    }
}

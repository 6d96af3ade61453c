package org.quorate.qdevice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.base.RandomSource;
import org.quorate.base.time.TimerQueue;
import org.quorate.qdevice.server.QnetdServer;
import org.quorate.qdevice.server.QnetdSettings;
import org.quorate.qdevice.server.QnetdStatusFormatter;
import org.quorate.qdevice.wire.QnetMessageFraming;
import org.quorate.qdevice.wire.QnetMessageType;
import org.quorate.qdevice.wire.TlsMode;
import org.quorate.qdevice.wire.TlvOptions;
import org.quorate.qdevice.wire.WireCodedEnum;

/** The server answers as corosync-qnetd did, byte for byte. */
class QnetdReplayTest {
    private static final JsonNode SEQUENCES = QdeviceRecordings.read("sequences");

    private static final class Stage {
        final TimerQueue timers = new TimerQueue();
        final QnetdServer server = new QnetdServer(QnetdSettings.of(TlsMode.UNSUPPORTED), timers, (_, _) -> {});
        final Map<String, RecordingQnetConnection> connections = new HashMap<>();
        final Map<String, QnetConnection.Receiver> receivers = new HashMap<>();

        RecordingQnetConnection to(String client) {
            return connections.computeIfAbsent(client, _ -> new RecordingQnetConnection());
        }

        void send(String client, byte[] message) {
            receivers
                    .computeIfAbsent(client, _ -> server.accept(to(client), client))
                    .onMessage(
                            message.length > 32768 ? Arrays.copyOf(message, QnetMessageFraming.HEADER_BYTES) : message);
        }

        void close(String client) {
            QnetConnection.Receiver receiver = receivers.remove(client);
            if (receiver != null && !to(client).isClosed) {
                receiver.onClosed("");
            }
        }

        /** Collects the sent messages, as the recording client did. */
        void collect(Map<String, List<String>> received, boolean confirms) {
            while (connections.values().stream().anyMatch(connection -> !connection.sent.isEmpty())) {
                connections.forEach((client, connection) -> connection.take().forEach(hex -> {
                    received.computeIfAbsent(client, _ -> new ArrayList<>()).add(hex);
                    byte[] message = HexFormat.of().parseHex(hex);
                    if (confirms && QnetMessageFraming.kind(message) == QnetMessageType.VOTE_INFO.code()) {
                        send(client, TlvOptions.of(message).reply().as(QnetMessageType.VOTE_INFO_REPLY));
                    }
                }));
            }
        }
    }

    @Test
    void everyKindOfMessageIsReadAndWrittenAgain() {
        assertThat(QdeviceRecordings.read("messages")).isNotEmpty().allSatisfy(recorded -> {
            byte[] message = QdeviceRecordings.bytes(recorded.path("hex"));
            QnetMessageType kind = WireCodedEnum.find(QnetMessageType.class, QnetMessageFraming.kind(message))
                    .orElseThrow();
            assertThat(kind).hasToString(recorded.path("name").asText().split("/")[0]);
            assertThat(TlvOptions.of(message).as(kind)).isEqualTo(message);
        });
    }

    @TestFactory
    Stream<DynamicTest> decisionsAndSequences() {
        return Stream.concat(
                        Stream.of("ffsplit", "lms", "2nodelms")
                                .flatMap(name -> QdeviceRecordings.read("decisions-" + name)
                                        .path("scenarios")
                                        .valueStream()),
                        QdeviceRecordings.read("sequences").valueStream())
                .map(scenario -> dynamicTest(scenario.path("scenario").asText(), () -> {
                    Stage stage = new Stage();
                    scenario.path("steps").forEach(step -> replay(step, stage));
                }));
    }

    private static void replay(JsonNode step, Stage stage) {
        String node = step.at("/op/node").asText();
        boolean confirms = step.path("received").findValue("from") != null;
        Map<String, List<String>> received = new TreeMap<>();
        for (JsonNode message : step.path("sent")) {
            stage.send(node, QdeviceRecordings.bytes(message));
            stage.collect(received, confirms);
        }
        if (step.at("/op/op").asText().equals("tcp close")) {
            stage.close(node);
        }
        QdeviceRecordings.advance(stage.timers, step.at("/op/seconds").asDouble());
        stage.collect(received, confirms);
        assertThat(received)
                .as(step.path("op").toString())
                .isEqualTo(step.path("received")
                        .valueStream()
                        .filter(message -> message.has("to"))
                        .collect(Collectors.groupingBy(
                                message -> message.path("to").asText(),
                                Collectors.mapping(
                                        message -> message.path("hex").asText(), Collectors.toList()))));
    }

    @TestFactory
    Stream<DynamicTest> protocolErrors() {
        JsonNode probes = QdeviceRecordings.read("protocol-errors");
        JsonNode resident = probes.valueStream()
                .filter(probe -> probe.path("probe").asText().equals("duplicate node id"))
                .findFirst()
                .orElseThrow();
        return probes.valueStream()
                .map(probe -> dynamicTest(probe.path("probe").asText(), () -> {
                    Stage stage = new Stage();
                    resident.path("steps")
                            .forEach(step -> stage.send("resident", QdeviceRecordings.bytes(step.path("send"))));
                    for (JsonNode step : probe.path("steps")) {
                        stage.send("probe", QdeviceRecordings.bytes(step.path("send")));
                        assertThat(stage.to("probe").take())
                                .isEqualTo(step.path("reply")
                                        .valueStream()
                                        .map(reply -> reply.path("hex").asText())
                                        .toList());
                        assertThat(stage.to("probe").isClosed)
                                .isEqualTo(step.path("closed_by_server").asBoolean());
                    }
                }));
    }

    /** Replays the captures of running clusters that include the start of their connections and do not use TLS. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "2nodelms",
                "ffsplit2",
                "ffsplit4-form",
                "ffsplit4-heuristics",
                "ffsplit4-highest-nokap",
                "ffsplit4-kap-off",
                "ffsplit4-kap-on",
                "lms2-cut",
                "lms4",
                "test4",
                "tie-breaker-mismatch"
            })
    void capture(String name) {
        List<JsonNode> requests = new ArrayList<>();
        Map<String, String> answers = new HashMap<>();
        for (JsonNode event : QdeviceRecordings.read("captures/" + name + ".messages")) {
            if (event.has("hex") && event.path("dir").asText().equals("S>C")) {
                answers.merge(event.path("client").asText(), event.path("hex").asText(), String::concat);
            } else if (event.has("hex") || event.path("event").asText().equals("FIN")) {
                requests.add(event);
            }
        }
        // A capture does not show in which order the server read simultaneous requests, so a request may overtake those
        // of other clients.
        for (int right = answeredAlike(requests, answers);
                right <= requests.size();
                right = answeredAlike(requests, answers)) {
            int before = right;
            requests = otherOrders(requests, right)
                    .filter(order -> answeredAlike(order, answers) > before)
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("request " + before + " is answered otherwise"));
        }
    }

    /** Returns the orders in which one request near this position is delayed by up to 10 ms. */
    private static Stream<List<JsonNode>> otherOrders(List<JsonNode> requests, int place) {
        List<List<JsonNode>> orders = new ArrayList<>();
        for (int from = Math.max(0, place - 4); from <= place; from++) {
            for (int to = from + 1;
                    to < requests.size()
                            && !requests.get(to)
                                    .path("client")
                                    .equals(requests.get(from).path("client"))
                            && requests.get(to).path("t").asDouble()
                                            - requests.get(from).path("t").asDouble()
                                    < 0.01;
                    to++) {
                orders.add(new ArrayList<>(requests));
                Collections.rotate(orders.getLast().subList(from, to + 1), -1);
            }
        }
        return orders.stream();
    }

    /**
     * Returns how many requests get the recorded answers, or one more than the number of requests if no answer is
     * missing either.
     */
    private static int answeredAlike(List<JsonNode> requests, Map<String, String> answers) {
        Stage stage = new Stage();
        Map<String, String> given = new HashMap<>();
        for (int index = 0; index < requests.size(); index++) {
            JsonNode event = requests.get(index);
            QdeviceRecordings.advance(stage.timers, event.path("t").asDouble() - stage.timers.nowNanos() / 1e9);
            if (event.has("hex")) {
                stage.send(event.path("client").asText(), QdeviceRecordings.bytes(event.path("hex")));
            } else {
                stage.close(event.path("client").asText());
            }
            stage.connections.forEach(
                    (client, connection) -> given.merge(client, String.join("", connection.take()), String::concat));
            if (!given.entrySet().stream()
                    .allMatch(each -> answers.getOrDefault(each.getKey(), "").startsWith(each.getValue()))) {
                return index;
            }
        }
        return requests.size() + (given.equals(answers) ? 1 : 0);
    }

    /** Corrupt requests at any point of a connection are answered, and leave no state behind. */
    @Property
    void noRequestEndsTheServer(@ForAll long seed) {
        RandomSource random = RandomSource.seeded(seed);
        Stage stage = new Stage();
        for (JsonNode step : SEQUENCES.path(random.nextInt(SEQUENCES.size())).path("steps")) {
            String node = step.at("/op/node").asText();
            for (JsonNode hex : step.path("sent")) {
                byte[] message = QdeviceRecordings.bytes(hex);
                while (random.nextInt(4) == 0) {
                    message[random.nextInt(message.length)] = (byte) random.nextInt(random.nextInt(2) == 0 ? 24 : 256);
                }
                if (!stage.to(node).isClosed) {
                    stage.send(node, message);
                }
                QdeviceRecordings.advance(stage.timers, 0.3);
            }
        }
        QdeviceRecordings.advance(stage.timers, 200);
        assertThat(QnetdStatusFormatter.summary(stage.server, false))
                .endsWith("clients:\t\t0\nConnected clusters:\t\t0\n");
        assertThat(stage.timers.nextDeadlineNanos()).isEqualTo(TimerQueue.NEVER);
    }

    @Test
    void idleConnectionsGiveWayAndMembersDoNot() {
        QnetdServer server = new QnetdServer(
                new QnetdSettings("*", 5403, TlsMode.UNSUPPORTED, true, 1, QdeviceAdvancedSettings.ofServer()),
                new TimerQueue(),
                (_, _) -> {});
        RecordingQnetConnection idle = new RecordingQnetConnection();
        server.accept(idle, "idle");
        assertThat(server.makeRoom()).isTrue();
        assertThat(idle.isClosed).isTrue();
        QnetConnection.Receiver member = server.accept(new RecordingQnetConnection(), "member");
        SEQUENCES.at("/0/steps/0/sent").forEach(hex -> member.onMessage(QdeviceRecordings.bytes(hex)));
        assertThat(server.makeRoom()).isFalse();
    }
}

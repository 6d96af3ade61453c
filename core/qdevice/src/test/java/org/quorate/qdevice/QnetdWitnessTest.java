package org.quorate.qdevice;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.quorate.base.RandomSource;
import org.quorate.base.RingId;
import org.quorate.base.WitnessRecord;
import org.quorate.base.WitnessRecord.Request;
import org.quorate.base.time.TimerQueue;
import org.quorate.qdevice.server.QnetdServer;
import org.quorate.qdevice.server.QnetdSettings;
import org.quorate.qdevice.server.QnetdWitness;
import org.quorate.qdevice.wire.QnetAlgorithmType;
import org.quorate.qdevice.wire.QnetMessageType;
import org.quorate.qdevice.wire.TieBreaker;
import org.quorate.qdevice.wire.TlsMode;
import org.quorate.qdevice.wire.TlvOptionType;
import org.quorate.qdevice.wire.TlvOptions;

/** Tests the records of qnetd through its protocol. */
class QnetdWitnessTest {
    private static final long SECOND = 1_000_000_000L;

    /** Version 1 of the file, after node 1 of the cluster qdtest has recorded that its peer misses term 9. */
    private static final String VERSION_1 = """
            1 e6f4f4a1-bdf9-3293-95b5-96ec83ee2fd0
            1719655651383303565
            b298221c-ace2-3851-8953-16a8a104e69f 1 0 9
            """;

    private record Save(String content, Consumer<String> result) {}

    private final TimerQueue timers = new TimerQueue();
    private final Queue<Save> saves = new ArrayDeque<>();
    private final List<String> log = new ArrayList<>();
    private String file = "";
    private int starts;
    private QnetdServer server = start("stamp");

    private final class Client {
        private final RecordingQnetConnection connection = new RecordingQnetConnection();
        private final QnetConnection.Receiver receiver = server.accept(connection, "client");

        Client(String cluster, int nodeId) {
            receiver.onMessage(TlvOptions.numbered(1).withClusterName(cluster).as(QnetMessageType.PREINIT));
            receiver.onMessage(TlvOptions.numbered(2)
                    .with(TlvOptionType.NODE_ID, nodeId)
                    .withRing(new RingId(1, 4))
                    .with(TlvOptionType.HEARTBEAT, 8_000)
                    .withTieBreaker(TieBreaker.LOWEST)
                    .with(TlvOptionType.ALGORITHM, QnetAlgorithmType.LMS)
                    .as(QnetMessageType.INIT));
        }

        void send(String request) {
            connection.sent.clear();
            receiver.onMessage(TlvOptions.numbered(7)
                    .with(TlvOptionType.WITNESS_REQUEST, request)
                    .as(QnetMessageType.ECHO_REQUEST));
        }

        WitnessRecord answer() {
            return WitnessRecord.parse(TlvOptions.of(connection.sent.getLast()).text(TlvOptionType.WITNESS_RECORD))
                    .orElse(WitnessRecord.NONE);
        }

        WitnessRecord ask(Request request) {
            send(request.text());
            finishSaves("");
            return answer();
        }

        Request claim(long term) {
            return new Request(ask(Request.READ).revision(), true, term);
        }
    }

    private QnetdServer start(String stamp) {
        saves.clear();
        QnetdServer started = new QnetdServer(QnetdSettings.of(TlsMode.UNSUPPORTED), timers, (_, _) -> {});
        started.keepRecordsIn(new QnetdWitness(
                file,
                stamp,
                (content, result) -> saves.add(new Save(content, result)),
                RandomSource.seeded(++starts),
                timers,
                (_, text) -> log.add(text)));
        return started;
    }

    private void finishSaves(String error) {
        while (!saves.isEmpty()) {
            Save save = saves.remove();
            file = error.isEmpty() ? save.content() : file;
            save.result().accept(error);
        }
    }

    private void pass(long nanos) {
        timers.setNow(timers.nowNanos() + nanos);
        while (timers.expireNext()) {
            assertThat(timers.nextDeadlineNanos()).isPositive();
        }
    }

    @Test
    void aWriteIsAnsweredWhenItIsOnTheDiskAndOutlastsARestart() {
        Client one = new Client("qdtest", 1);
        Request claim = one.claim(9);
        one.send(claim.text());
        assertThat(one.connection.sent).isEmpty();
        finishSaves("");
        WitnessRecord written = one.answer();
        assertThat(written).extracting("missedHere", "missedByPeer", "isStored").containsExactly(0L, 9L, true);
        assertThat(file).isEqualTo(VERSION_1);

        server = start("stamp");
        WitnessRecord read = new Client("qdtest", 2).ask(new Request(written.revision(), false, 0));
        assertThat(read).extracting("id", "missedHere", "missedByPeer").containsExactly(written.id(), 9L, 0L);
        assertThat(new Client("other", 2).ask(Request.READ).missedHere()).isZero();
    }

    @Test
    void ofTwoWritesForTheSameRevisionOnlyTheFirstCounts() {
        Client one = new Client("qdtest", 1);
        Client two = new Client("qdtest", 2);
        Request late = two.claim(8);

        assertThat(one.ask(one.claim(9)).missedByPeer()).isEqualTo(9);
        assertThat(two.ask(late)).extracting("missedHere", "missedByPeer").containsExactly(9L, 0L);
    }

    @Test
    void aFileThatIsMissingDamagedOrRestoredGetsAnotherId() {
        long id = new Client("qdtest", 1).ask(Request.READ).id();
        for (String content : List.of("", VERSION_1.replace(" 9\n", " 8\n"), VERSION_1.substring(0, 50), "x")) {
            file = content;
            server = start("stamp");
            assertThat(new Client("qdtest", 2).ask(Request.READ).id()).isNotIn(0L, id);
        }
        file = VERSION_1;
        server = start("the stamp of a copy");
        assertThat(new Client("qdtest", 2).ask(Request.READ).id()).isNotIn(0L, id);
        assertThat(log).hasSize(4).allMatch(line -> line.contains("damaged or restored"));
    }

    @Test
    void aDiskThatHangsDelaysTheAnswerByTwoSecondsAndThePeerStillHearsOfTheTerm() {
        Client one = new Client("qdtest", 1);
        one.send(one.claim(9).text());
        pass(2 * SECOND);
        assertThat(one.answer()).extracting("missedByPeer", "isStored").containsExactly(9L, false);

        Client two = new Client("qdtest", 2);
        two.send(Request.READ.text());
        assertThat(two.answer()).extracting("missedHere", "isStored").containsExactly(9L, false);
        finishSaves("");
        assertThat(two.ask(Request.READ).isStored()).isTrue();
    }

    @Test
    void aDiskThatFailsIsFoundWithinAnHourAndTriedAgainAtEachRequest() {
        assertThat(new Client("qdtest", 1).ask(Request.READ).isStored()).isTrue();
        pass(3600 * SECOND);
        Client one = new Client("qdtest", 1);
        one.send(Request.READ.text());
        finishSaves("Read-only file system");

        one.send(Request.READ.text());
        assertThat(one.answer().isStored()).isFalse();
        finishSaves("");
        assertThat(one.ask(Request.READ).isStored()).isTrue();
        assertThat(log)
                .containsExactly(
                        "Can't write the witness records: Read-only file system",
                        "The witness records are written again");
    }

    @Test
    void aRequestIsNoHeartbeat() {
        Client one = new Client("qdtest", 1);
        pass(11 * SECOND);
        assertThat(one.ask(Request.READ).isStored()).isTrue();
        pass(SECOND);

        assertThat(TlvOptions.of(new Client("qdtest", 1).connection.sent.getLast())
                        .number(TlvOptionType.ERROR))
                .as("the first connection of node 1 has timed out")
                .isZero();
    }

    @Test
    void aMalformedRequestIsEchoed() {
        Client one = new Client("qdtest", 1);
        for (String request : List.of("", "1 2", "a b c", "1 1 99999999999999999999")) {
            one.send(request);
            assertThat(one.answer()).isEqualTo(WitnessRecord.NONE);
        }
        assertThat(saves).isEmpty();
    }
}

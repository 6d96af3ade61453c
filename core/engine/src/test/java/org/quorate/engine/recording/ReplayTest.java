package org.quorate.engine.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.base.IpAddress;
import org.quorate.base.RandomSource;
import org.quorate.base.StatusCode;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogEvent;
import org.quorate.base.log.LogSubsystem;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.reading.ConfigurationReader;
import org.quorate.config.reading.ConfigurationReload;
import org.quorate.config.reading.ConfigurationResult;
import org.quorate.config.reading.ReloadResult;
import org.quorate.config.reading.RunningConfiguration;
import org.quorate.engine.CpgConfiguration;
import org.quorate.engine.MemoryHost;
import org.quorate.engine.Node;
import org.quorate.engine.NodeDependencies;
import org.quorate.engine.NodeEvent;
import org.quorate.engine.NodeInput;
import org.quorate.engine.NodeOutputs;
import org.quorate.engine.PersistentNodeState;
import org.quorate.engine.ReloadReadResult;

/** Records a single node that has a key, and tests the content of the file and the results of replays. */
final class ReplayTest {
    private static final String CONF = "/etc/corosync/corosync.conf";
    private static final String LITTLE_MEMORY = "little-memory";
    private static final String INLINE = "correct-horse-battery-staple-".repeat(6);

    private final MemoryHost machine = new MemoryHost("node1", List.of(IpAddress.of("10.20.0.1")));
    private final RecordingHostEnvironment host = new RecordingHostEnvironment(machine, CONF);
    private final DiscardingOutputs discardingOutputs = new DiscardingOutputs();
    private final FlightRecorder recorder;
    private final Node node;
    private long nanos;
    /** Rewrites the lines that the recorded node logs, to simulate another build. */
    private Function<LogEvent, List<LogEvent>> otherBuild = List::of;

    ReplayTest(TestInfo test) {
        long capacity = test.getTags().contains(LITTLE_MEMORY) ? 0 : 1 << 24;
        write("crypto_cipher: aes256\ncrypto_hash: sha256\nkey: " + INLINE + "\n");
        if (!(ConfigurationReader.read(CONF, host) instanceof ConfigurationResult.Accepted accepted)) {
            throw new AssertionError("the configuration is refused");
        }
        discardingOutputs.cmap = accepted.map();
        discardingOutputs.running = accepted.configuration();
        recorder = new FlightRecorder("test", 1, CONF, PersistentNodeState.NEW, host, capacity, 1_700_000_000_000L, 0);
        node = new Node(
                accepted.configuration().cluster(),
                accepted.map(),
                PersistentNodeState.NEW,
                rewordable(recorder.around(NodeDependencies.of(RandomSource.seeded(7), discardingOutputs))));
    }

    /** Changes the lines on their way from the node to the recorder. */
    private NodeDependencies rewordable(NodeDependencies recorded) {
        InvocationHandler handler = (_, method, arguments) -> {
            if (method.getName().equals("log") && arguments[0] instanceof LogEvent event) {
                otherBuild.apply(event).forEach(recorded.outputs()::log);
                return null;
            }
            try {
                return method.invoke(recorded.outputs(), arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        NodeOutputs outputs = (NodeOutputs)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {NodeOutputs.class}, handler);
        return new NodeDependencies(
                recorded.random(), outputs, recorded.protection(), recorded.codecs(), recorded.recorder());
    }

    private void write(String totem) {
        String conf = "totem {\nversion: 2\ncluster_name: alone\ntransport: knet\n" + totem
                + "}\nquorum {\nprovider: corosync_votequorum\n}\nnodelist {\n"
                + "node {\nnodeid: 1\nname: node1\nring0_addr: 10.20.0.1\n}\n"
                + "node {\nnodeid: 2\nname: node2\nring0_addr: 10.20.0.2\n}\n}\n";
        machine.addFile(CONF, conf.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Discards the node's outputs. */
    private final class DiscardingOutputs implements NodeOutputs {
        private Cmap cmap = new Cmap();
        private @Nullable RunningConfiguration running;
        private boolean diskFails;
        private boolean diskHangs;
        private final List<Long> reloadsDone = new ArrayList<>();
        private int exitStatus = -1;

        @Override
        public void send(int link, int hostId, byte[] buffer, int offset, int length, int segmentSize) {}

        @Override
        public void storeRingSequence(long sequence) {
            if (diskFails) {
                throw new IllegalStateException("the disk is full");
            }
        }

        @Override
        public void storeExpectedVotesTracking(int barrier) {}

        @Override
        public boolean isLogEnabled(LogSubsystem subsystem, Level level) {
            return false;
        }

        @Override
        public void log(LogEvent event) {}

        @Override
        public void openLinks(ClusterConfiguration configuration) {}

        @Override
        public void ready() {}

        @Override
        public ReloadReadResult readConfiguration() {
            ReloadResult result = ConfigurationReload.prepare(CONF, host, cmap, Objects.requireNonNull(running));
            if (diskHangs) {
                return new ReloadReadResult.Pending();
            }
            if (result instanceof ReloadResult.Ready ready) {
                running = ready.configuration();
            }
            return new ReloadReadResult.Validated(result);
        }

        @Override
        public void reloadDone(long client, int statusNumber) {
            reloadsDone.add(client);
        }

        @Override
        public void reopenLogs() {}

        @Override
        public void exit(int status, String where) {
            exitStatus = status;
        }

        @Override
        public void event(NodeEvent event) {}

        @Override
        public void cpgMessage(long client, int senderNodeId, int pid, byte[] buffer, int offset, int length) {}

        @Override
        public void cpgConfiguration(long client, CpgConfiguration configuration) {}
    }

    private void runFor(long seconds) {
        long end = nanos + seconds * 1_000_000_000L;
        while (node.nextDeadlineNanos() <= end) {
            nanos = Math.max(nanos, node.nextDeadlineNanos());
            node.onTimers(nanos);
        }
        nanos = end;
    }

    private Recording live() {
        node.start(nanos);
        runFor(10);
        assertThat(node.cpgJoin(nanos, 5, 77, "group".getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(StatusCode.OK);
        runFor(1);
        byte[] message = "what the members say".getBytes(StandardCharsets.UTF_8);
        assertThat(node.cpgSend(nanos, 5, message, 0, message.length)).isEqualTo(StatusCode.OK);
        runFor(1);
        assertThat(node.setCmap(nanos, "totem.key", CmapValue.string(INLINE + "2")))
                .isNotNull();
        runFor(1);
        return recorder.snapshot("a test");
    }

    private static byte[] file(Recording recording) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        recording.writeTo(out);
        return out.toByteArray();
    }

    private static Replay.Outcome replay(Recording recording) throws DamagedRecordingException {
        return Replay.run(recording, RecordedClientReplayer.Factory.NONE, ReplayWatcher.NONE, Replay.LogText.COMPARED);
    }

    private static List<RecordedInput> inputs(Recording recording) throws DamagedRecordingException {
        List<RecordedInput> all = new ArrayList<>();
        recording.visit(all::add);
        return all;
    }

    /** A recording of these inputs, whatever their numbers. */
    private static Recording of(RecordingHeader recordingHeader, List<RecordedInput> inputs) {
        return of(recordingHeader, true, inputs);
    }

    private static Recording of(RecordingHeader recordingHeader, boolean payloads, List<RecordedInput> inputs) {
        ByteSink out = new ByteSink();
        long last = inputs.getFirst().nanos();
        for (RecordedInput input : inputs) {
            out.number(input.nanos() - last);
            last = input.nanos();
            out.u8(InputCodec.kind(input.input()));
            InputCodec.write(input.input(), out);
            input.circumstances().forEach(recordedDetail -> RecordedDetailCodec.write(recordedDetail, out));
            out.u8(RecordedDetailCodec.END);
            out.u32(input.digest());
        }
        RecordingSegment segment = new RecordingSegment(
                0, inputs.size(), inputs.getFirst().nanos(), last, out.size(), false, out.toBytes(), out.size());
        return new Recording(recordingHeader, payloads, List.of(segment), "made by a test");
    }

    private static Replay.Outcome replayIgnoringLogText(Recording recording) throws DamagedRecordingException {
        return Replay.run(recording, RecordedClientReplayer.Factory.NONE, ReplayWatcher.NONE, Replay.LogText.IGNORED);
    }

    @Test
    void aRecordingWithOtherWordingReplaysOnlyIfLogTextIsIgnored() throws DamagedRecordingException {
        otherBuild = event -> List.of(event.withText("nonsense " + event.text().hashCode()));
        Recording recording = live();
        Replay.Outcome identical = new Replay.Outcome.Identical(recording.inputs());

        assertThat(replay(recording)).isInstanceOf(Replay.Outcome.Different.class);
        assertThat(replayIgnoringLogText(recording)).isEqualTo(identical);
        RecordingRedactor.Result.Copy copy = (RecordingRedactor.Result.Copy)
                RecordingRedactor.of(recording, RecordedClientReplayer.Factory.NONE, Replay.LogText.IGNORED);
        assertThat(replayIgnoringLogText(copy.recording())).isEqualTo(identical);
    }

    @ParameterizedTest(name = "logged {0} times")
    @ValueSource(ints = {0, 2})
    void aMissingOrExtraLogLineIsADifferenceEvenIfLogTextIsIgnored(int times) throws DamagedRecordingException {
        otherBuild = event -> Collections.nCopies(event.data().code() == EventCode.RING_FORMED ? times : 1, event);
        assertThat(replayIgnoringLogText(live())).isInstanceOf(Replay.Outcome.Different.class);
    }

    @Test
    void whatClientsCanTakeReplays() throws IOException, DamagedRecordingException {
        live();
        node.openWindow(nanos, 40);
        runFor(1);
        Recording recording = Recording.read(file(recorder.snapshot("a test")));
        assertThat(replay(recording)).isEqualTo(new Replay.Outcome.Identical(recording.inputs()));
        assertThat(inputs(recording)).extracting(RecordedInput::input).contains(new NodeInput.OpenWindow(40));
    }

    @Test
    void aReloadThatChangesTheKeyReplays() throws IOException, DamagedRecordingException {
        live();
        write("crypto_cipher: aes256\ncrypto_hash: sha256\nkey: " + INLINE.toUpperCase(Locale.ROOT) + "\n");
        assertThat(node.reload(nanos, 9)).isEqualTo(StatusCode.OK);
        runFor(3);
        Recording recording = Recording.read(file(recorder.snapshot("a test")));
        assertThat(replay(recording)).isEqualTo(new Replay.Outcome.Identical(recording.inputs()));
        assertThat(inputs(recording)).anySatisfy(input -> {
            assertThat(input.input()).isEqualTo(new NodeInput.Reload(9));
        });
        assertThat(inputs(recording))
                .anySatisfy(input ->
                        assertThat(input.circumstances()).hasAtLeastOneElementOfType(RecordedDetail.HostQueried.class));
    }

    @Test
    void reloadsThatWaitForTheDiskAreAppliedLaterAndReplay() throws IOException, DamagedRecordingException {
        live();
        write("token: 7000\ncrypto_cipher: aes256\ncrypto_hash: sha256\nkey: " + INLINE.toUpperCase(Locale.ROOT)
                + "\n");
        discardingOutputs.diskHangs = true;
        assertThat(node.reload(nanos, 8)).isEqualTo(StatusCode.OK);
        assertThat(node.reload(nanos, 9)).isEqualTo(StatusCode.OK);
        runFor(3);
        assertThat(discardingOutputs.reloadsDone).isEmpty();
        assertThat(node.cmap().get("config.reload_in_progress")).isEqualTo(CmapValue.u8(1));

        discardingOutputs.diskHangs = false;
        runFor(1);
        assertThat(discardingOutputs.reloadsDone).containsExactly(8L, 9L);
        assertThat(node.cmap().get("totem.token")).isEqualTo(CmapValue.u32(7000));
        assertThat(node.cmap().get("config.reload_in_progress")).isEqualTo(CmapValue.u8(0));
        Recording recording = Recording.read(file(recorder.snapshot("a test")));
        assertThat(replay(recording)).isEqualTo(new Replay.Outcome.Identical(recording.inputs()));
    }

    @Test
    void keysAreNotInARecordingButMessagesAre() throws DamagedRecordingException {
        Recording recording = live();
        ByteSink all = new ByteSink();
        recording.origin().write(all);
        inputs(of(recording.origin(), inputs(recording))).forEach(input -> {
            InputCodec.write(input.input(), all);
            input.circumstances().forEach(recordedDetail -> RecordedDetailCodec.write(recordedDetail, all));
        });
        String bytes = new String(all.toBytes(), StandardCharsets.ISO_8859_1);
        assertThat(bytes).doesNotContain("correct-horse").contains("key: 1***").contains("what the members say");
    }

    @Test
    void aDiskThatFailedFailsAgain() throws DamagedRecordingException {
        discardingOutputs.diskFails = true;
        node.start(nanos);
        runFor(10);
        assertThat(discardingOutputs.exitStatus).isEqualTo(15);
        Recording recording = recorder.snapshot("a test");
        assertThat(replay(recording)).isEqualTo(new Replay.Outcome.Identical(recording.inputs()));
    }

    @Test
    void theFirstDifferenceIsFound() throws DamagedRecordingException {
        Recording recording = live();
        List<RecordedInput> inputs = inputs(recording);
        assertThat(inputs).hasSizeGreaterThan(50);
        RecordedInput tenth = inputs.get(10);
        List<RecordedInput> otherSum = new ArrayList<>(inputs);
        otherSum.set(
                10, new RecordedInput(10, tenth.nanos(), tenth.input(), tenth.circumstances(), tenth.digest() + 1));
        assertThat(replay(of(recording.origin(), otherSum)))
                .isInstanceOfSatisfying(
                        Replay.Outcome.Different.class,
                        different -> assertThat(different.input().number()).isEqualTo(10));
        int sent = 0;
        while (!(inputs.get(sent).input() instanceof NodeInput.CpgSend)) {
            sent++;
        }
        int at = sent;
        List<RecordedInput> otherMessage = new ArrayList<>(inputs);
        RecordedInput said = inputs.get(at);
        otherMessage.set(
                at,
                new RecordedInput(
                        at, said.nanos(), new NodeInput.CpgSend(5, new byte[20]), said.circumstances(), said.digest()));
        assertThat(replay(of(recording.origin(), otherMessage)))
                .isInstanceOfSatisfying(
                        Replay.Outcome.Different.class,
                        different -> assertThat(different.input().number()).isGreaterThanOrEqualTo(at));
    }

    @Test
    void whatTheNodeDrewMustBeDrawnAgain() throws DamagedRecordingException {
        Recording recording = live();
        List<RecordedInput> inputs = new ArrayList<>(inputs(recording));
        RecordedInput first = inputs.getFirst();
        List<RecordedDetail> more = new ArrayList<>(first.circumstances());
        more.add(new RecordedDetail.RandomValue(4));
        inputs.set(0, new RecordedInput(0, first.nanos(), first.input(), more, first.digest()));
        assertThat(replay(of(recording.origin(), inputs)))
                .isInstanceOfSatisfying(
                        Replay.Outcome.Different.class,
                        different -> assertThat(different.what()).contains("used fewer external values"));
    }

    @Test
    @Tag(LITTLE_MEMORY)
    void withoutTheStartItIsShownOnly() throws IOException, DamagedRecordingException {
        node.start(0);
        while (recorder.inputsEver() < 200_000) {
            runFor(60);
        }
        assertThat(recorder.bytes()).isLessThan(256 * 1024);
        Recording recording = Recording.read(file(recorder.snapshot("a test")));
        assertThat(recording.hasStart()).isFalse();
        assertThat(recording.firstInput() + recording.inputs()).isEqualTo(recorder.inputsEver());
        assertThat(inputs(recording)).hasSize((int) recording.inputs());
        assertThat(replay(recording))
                .isInstanceOfSatisfying(
                        Replay.Outcome.Impossible.class,
                        impossible ->
                                assertThat(impossible.reason()).contains("a replay must begin at the node's start"));
    }

    /** Recording continues after a snapshot, and does not modify it. */
    @Test
    void aSnapshotStays() throws IOException, DamagedRecordingException {
        Recording early = live();
        byte[] before = file(early);
        runFor(60);
        assertThat(file(early)).isEqualTo(before);
        assertThat(replay(early)).isEqualTo(new Replay.Outcome.Identical(early.inputs()));
    }

    @Test
    void aFileThatIsCutOffIsRefusedWhereverThatIs() throws IOException {
        byte[] whole = file(live());
        for (int length = 0; length < whole.length; length += Math.max(1, whole.length / 500)) {
            byte[] part = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> Recording.read(part))
                    .as("%d of %d bytes", length, whole.length)
                    .isInstanceOf(DamagedRecordingException.class)
                    .hasMessageMatching("(?s)(this is not a Quorate recording|the recording is truncated: .*)");
        }
    }

    @Test
    void aFlippedBitIsFoundWhereverItIs() throws IOException {
        byte[] whole = file(live());
        for (int at = 0; at < whole.length; at += Math.max(1, whole.length / 1000)) {
            byte[] bad = whole.clone();
            bad[at] ^= 0x20;
            assertThatThrownBy(() -> Recording.read(bad))
                    .as("byte %d", at)
                    .isInstanceOf(DamagedRecordingException.class);
        }
    }

    private static Recording withoutPayloads(Recording recording) throws DamagedRecordingException {
        RecordingRedactor.Result result =
                RecordingRedactor.of(recording, RecordedClientReplayer.Factory.NONE, Replay.LogText.COMPARED);
        if (!(result instanceof RecordingRedactor.Result.Copy copy)) {
            throw new AssertionError(result);
        }
        return copy.recording();
    }

    private static RecordedInput sent(List<RecordedInput> inputs) {
        return inputs.stream()
                .filter(input -> input.input() instanceof NodeInput.CpgSend)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aCopyWithoutPayloadsKeepsTheirLengthAndReplays() throws IOException, DamagedRecordingException {
        Recording recording = live();
        Recording copy = Recording.read(file(withoutPayloads(recording)));
        assertThat(copy.hasPayloads()).isFalse();
        assertThat(replay(copy)).isEqualTo(new Replay.Outcome.Identical(recording.inputs()));
        List<RecordedInput> before = inputs(recording);
        List<RecordedInput> after = inputs(copy);
        assertThat(after).hasSameSizeAs(before);
        for (int i = 0; i < before.size(); i++) {
            assertThat(after.get(i).nanos()).isEqualTo(before.get(i).nanos());
            assertThat(after.get(i).circumstances())
                    .usingRecursiveComparison()
                    .isEqualTo(before.get(i).circumstances());
        }
        assertThat(((NodeInput.CpgSend) sent(after).input()).message())
                .containsOnly(0)
                .hasSize(20);
        assertThat(RecordingRedactor.of(copy, RecordedClientReplayer.Factory.NONE, Replay.LogText.COMPARED))
                .isEqualTo(new RecordingRedactor.Result.Refused("its payloads have already been removed"));
    }

    @Test
    void aByteFlippedInACopyWithoutPayloadsIsNoticed() throws DamagedRecordingException {
        Recording copy = withoutPayloads(live());
        List<RecordedInput> inputs = new ArrayList<>(inputs(copy));
        RecordedInput said = sent(inputs);
        byte[] flipped = new byte[20];
        flipped[11] = 4;
        inputs.set(
                (int) said.number(),
                new RecordedInput(
                        said.number(),
                        said.nanos(),
                        new NodeInput.CpgSend(5, flipped),
                        said.circumstances(),
                        said.digest()));
        assertThat(replay(of(copy.origin(), false, inputs)))
                .isInstanceOfSatisfying(
                        Replay.Outcome.Different.class,
                        different -> assertThat(different.input().number()).isGreaterThanOrEqualTo(said.number()));
    }

    @Test
    void aDiskThatFailedFailsAgainWithoutPayloads() throws DamagedRecordingException {
        discardingOutputs.diskFails = true;
        node.start(nanos);
        runFor(10);
        Recording recording = recorder.snapshot("a test");
        assertThat(replay(withoutPayloads(recording))).isEqualTo(new Replay.Outcome.Identical(recording.inputs()));
    }

    @Test
    void whatDoesNotReplayIsNotCopied() throws DamagedRecordingException {
        Recording recording = live();
        List<RecordedInput> inputs = new ArrayList<>(inputs(recording));
        RecordedInput tenth = inputs.get(10);
        inputs.set(10, new RecordedInput(10, tenth.nanos(), tenth.input(), tenth.circumstances(), 4711));
        assertThat(RecordingRedactor.of(
                        of(recording.origin(), inputs), RecordedClientReplayer.Factory.NONE, Replay.LogText.COMPARED))
                .isInstanceOfSatisfying(
                        RecordingRedactor.Result.Refused.class,
                        refused -> assertThat(refused.reason()).contains("at input 10:"));
    }

    @Test
    @Tag(LITTLE_MEMORY)
    void withoutTheStartPayloadsGoAllTheSame() throws IOException, DamagedRecordingException {
        node.start(0);
        runFor(10);
        assertThat(node.cpgJoin(nanos, 5, 77, "group".getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(StatusCode.OK);
        byte[] message = new byte[1000];
        Arrays.fill(message, (byte) 'm');
        while (recorder.snapshot("a test").hasStart()) {
            runFor(1);
            assertThat(node.cpgSend(nanos, 5, message, 0, message.length)).isEqualTo(StatusCode.OK);
        }
        Recording recording = recorder.snapshot("a test");
        Recording copy = Recording.read(file(withoutPayloads(recording)));
        assertThat(copy.firstInput()).isEqualTo(recording.firstInput()).isPositive();
        assertThat(copy.inputs()).isEqualTo(recording.inputs());
        assertThat(((NodeInput.CpgSend) sent(inputs(copy)).input()).message()).containsOnly(0);
        assertThat(replay(copy)).isInstanceOf(Replay.Outcome.Impossible.class);
    }

    @Test
    void otherFilesAndLayoutsAreNamed() {
        assertThatThrownBy(() ->
                        Recording.read("totem {\n version: 2\n}\n more and more".getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(DamagedRecordingException.class)
                .hasMessage("this is not a Quorate recording");
        assertThatThrownBy(() -> Recording.read("quorate recording C\n...".getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(DamagedRecordingException.class)
                .hasMessageContaining("layout C, which this program cannot read");
    }
}

package org.quorate.engine.recording;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RandomSource;
import org.quorate.base.StatusCode;
import org.quorate.config.CryptoParameters;
import org.quorate.config.reading.ConfigurationReader;
import org.quorate.config.reading.ConfigurationResult;
import org.quorate.engine.LocalClient;
import org.quorate.engine.Node;
import org.quorate.engine.NodeDependencies;
import org.quorate.engine.NodeInput;
import org.quorate.knet.crypto.PacketProtection;

/**
 * A node that is being replayed. Its dependencies supply the recorded time, datagrams, requests, random values and
 * files, and its outputs are added to a checksum.
 */
final class ReplayedNode {
    /** Thrown if the recording cannot be replayed. */
    static final class ImpossibleReplayException extends Exception {
        private static final long serialVersionUID = 1;

        ImpossibleReplayException(String reason) {
            super(reason);
        }
    }

    private final OutputDigest digest;
    private final ReplayDivergenceTracker divergences = new ReplayDivergenceTracker();
    private final ReplayedHostEnvironment host = new ReplayedHostEnvironment(divergences);
    private final ReplayedCompressionCodecs codecs;
    private final ReplayInputVerifier recorder;
    private final ReplayedOutputs outputs;
    private final Node node;
    private final RecordedClientReplayer clients;
    private final Replay.LogText logText;

    private final Deque<Long> draws = new ArrayDeque<>();
    private final Deque<Integer> openings = new ArrayDeque<>();
    private byte[] wire = new byte[2048];
    private long nanos;

    /**
     * Creates the node of a recording, in its state before the first input.
     *
     * @param source the source of compression and decompression results
     * @throws ImpossibleReplayException if the recording {@linkplain Replay#canOnlyShow can only be shown}, or this
     *     version of the program does not read the configuration as the recorded version did
     */
    static ReplayedNode of(
            Recording recording,
            ReplayedCompressionCodecs.Source source,
            RecordedClientReplayer.Factory clients,
            ReplayWatcher watcher,
            Replay.LogText logText)
            throws ImpossibleReplayException {
        if (!recording.hasStart()) {
            throw new ImpossibleReplayException("the recording begins with input " + recording.firstInput()
                    + ": a replay must begin at the node's start, which is no longer in the recording");
        }
        RecordingHeader recordingHeader = recording.origin();
        RecordingVersion version = recordingHeader.version();
        if (!version.hasCurrentBehavior()) {
            throw new ImpossibleReplayException("another version wrote this recording (layout " + version.layout()
                    + "), and this one may decide differently; its inputs and events can still be shown");
        }
        ReplayDivergenceTracker whileReading = new ReplayDivergenceTracker();
        ReplayedHostEnvironment machine = new ReplayedHostEnvironment(whileReading);
        machine.expect(recordingHeader.host());
        ConfigurationResult result = ConfigurationReader.read(recordingHeader.configurationFile(), machine);
        String other = whileReading.first();
        if (other != null) {
            throw new ImpossibleReplayException("this version of the program reads the configuration differently than "
                    + recordingHeader.product() + " did: " + other);
        }
        return switch (result) {
            case ConfigurationResult.Refused refused ->
                throw new ImpossibleReplayException(
                        "this version of the program refuses the configuration: " + refused.text());
            case ConfigurationResult.Accepted accepted ->
                new ReplayedNode(recordingHeader, accepted, source, clients, watcher, logText);
        };
    }

    private ReplayedNode(
            RecordingHeader recordingHeader,
            ConfigurationResult.Accepted accepted,
            ReplayedCompressionCodecs.Source source,
            RecordedClientReplayer.Factory factory,
            ReplayWatcher watcher,
            Replay.LogText logText) {
        this.logText = logText;
        digest = new OutputDigest(
                source == ReplayedCompressionCodecs.Source.REAL ? null : new PayloadFreeOutputDigest());
        codecs = new ReplayedCompressionCodecs(source, digest, divergences);
        recorder = new ReplayInputVerifier(digest, watcher, divergences);
        outputs = new ReplayedOutputs(
                digest, watcher, host, recordingHeader.configurationFile(), accepted.map(), accepted.configuration());
        node = new Node(
                accepted.configuration().cluster(),
                accepted.map(),
                recordingHeader.stored(),
                new NodeDependencies(
                        new ReplayedRandom(),
                        outputs,
                        (parameters, random) -> new ReplayedProtection(parameters),
                        codecs,
                        recorder));
        clients = factory.create(node, () -> nanos);
        outputs.connect(clients::end);
    }

    /** Returns the checksum of all outputs so far. */
    int digest() {
        return digest.value();
    }

    /** Returns the checksum of all outputs so far, excluding application payloads. */
    int shape() {
        return digest.shape();
    }

    /** Returns the results of compression and decompression during the last input, if they are being observed. */
    List<RecordedDetail> codecCalls() {
        return codecs.calls();
    }

    /** Returns the output that failed during the last input, or {@code null}. */
    ReplayedOutputs.@Nullable Failure failure() {
        return outputs.lastFailure();
    }

    /** Makes the output at this position in the next input fail, regardless of the digest. */
    void failAt(int output) {
        outputs.failAt(output);
    }

    /**
     * Handles the next input.
     *
     * @return the first way in which the node's use of its dependencies has differed from the recording, or
     *     {@code null}; once there is a difference, every later call returns it
     */
    @Nullable
    String handle(RecordedInput input) {
        expect(input.circumstances());
        nanos = input.nanos();
        digest.beginInput();
        try {
            apply(input.input());
        } catch (UnsupportedOperationException e) {
            return String.valueOf(e.getMessage());
        }
        if (!recorder.takeTaken()) {
            divergences.note("the node ignored this input, because it has nothing to do or has exited");
        }
        if (divergences.first() == null) {
            int unused = draws.size()
                    + openings.size()
                    + host.unasked()
                    + outputs.unusedEndings()
                    + outputs.unusedFailures()
                    + recorder.unusedFacts()
                    + codecs.unused();
            if (unused > 0) {
                divergences.note("the node used fewer external values than the recorded node");
            }
        }
        return divergences.first();
    }

    private void expect(List<RecordedDetail> circumstances) {
        draws.clear();
        openings.clear();
        Deque<LocalClient> endings = new ArrayDeque<>();
        List<RecordedHostQuery> answers = new ArrayList<>();
        List<Boolean> facts = new ArrayList<>();
        List<RecordedDetail> codecCalls = new ArrayList<>();
        List<String> texts = new ArrayList<>();
        RecordedDetail.OutputFailed failure = null;
        String refusal = null;
        for (RecordedDetail recordedDetail : circumstances) {
            switch (recordedDetail) {
                case RecordedDetail.RandomValue randomValue -> draws.add(randomValue.value());
                case RecordedDetail.Decrypted decrypted -> openings.add(decrypted.result());
                case RecordedDetail.HostQueried hostQueried -> answers.add(hostQueried.answer());
                case RecordedDetail.ClientEnded ended -> endings.add(ended.client());
                case RecordedDetail.ExternalCondition condition -> facts.add(condition.value());
                case RecordedDetail.OutputFailed failed -> failure = failed;
                case RecordedDetail.ReloadRefused refused -> refusal = refused.reason();
                case RecordedDetail.Compressed _ -> codecCalls.add(recordedDetail);
                case RecordedDetail.Decompressed _ -> codecCalls.add(recordedDetail);
                case RecordedDetail.Logged logged -> {
                    if (logText == Replay.LogText.IGNORED && OutputDigest.counts(logged.level())) {
                        texts.add(logged.text());
                    }
                }
                case RecordedDetail.EventEmitted _ -> {}
            }
        }
        host.expect(answers);
        codecs.expect(codecCalls);
        recorder.expect(facts);
        outputs.expect(endings, failure, refusal);
        outputs.useLogTexts(texts);
    }

    private void apply(NodeInput input) {
        switch (input) {
            case NodeInput.Start _ -> node.start(nanos);
            case NodeInput.Datagram it -> datagram(it);
            case NodeInput.Timers _ -> node.onTimers(nanos);
            case NodeInput.SendRefused it ->
                node.onSendError(nanos, it.link(), it.hostId(), it.kind(), it.kernelMtu(), it.lost());
            case NodeInput.PeerError it ->
                node.onPeerError(nanos, it.link(), it.destination(), it.offender(), it.text());
            case NodeInput.SchedulingGap it ->
                node.onSchedulingGap(nanos, it.epochMillis(), it.gapNanos(), it.thresholdNanos());
            case NodeInput.OpenWindow it -> node.openWindow(nanos, it.percent());
            case NodeInput.ShutDown _ -> node.shutDown(nanos);
            case NodeInput.SetExpectedVotes it -> ignore(node.setExpectedVotes(nanos, it.expectedVotes()));
            case NodeInput.SetVotes it -> ignore(node.setVotes(nanos, it.nodeId(), it.votes()));
            case NodeInput.UnregisterQuorumDevice _ -> ignore(node.unregisterQuorumDevice(nanos));
            case NodeInput.Kill it -> ignore(node.kill(nanos, it.nodeId(), it.reason()));
            case NodeInput.ShutDownByRequest it -> ignore(node.shutDownByRequest(nanos, it.client(), it.force()));
            case NodeInput.Reload it -> ignore(node.reload(nanos, it.client()));
            case NodeInput.SetCmap it -> ignore(node.setCmap(nanos, it.key(), it.value()));
            case NodeInput.DeleteCmap it -> ignore(node.deleteCmap(nanos, it.key()));
            case NodeInput.CpgJoin it -> ignore(node.cpgJoin(nanos, it.client(), it.pid(), it.group()));
            case NodeInput.CpgLeave it -> ignore(node.cpgLeave(nanos, it.client()));
            case NodeInput.CpgSend it -> ignore(node.cpgSend(nanos, it.client(), it.message(), 0, it.message().length));
            case NodeInput.CpgDisconnect it -> node.cpgDisconnect(nanos, it.client());
            case NodeInput.ClientOpened it -> clients.open(it);
            case NodeInput.ClientRequest it -> clients.request(it);
            case NodeInput.ClientClosed it -> clients.close(it);
        }
    }

    /** Discards an answer, which is already covered by the checksum. */
    private static void ignore(StatusCode ignored) {}

    private void datagram(NodeInput.Datagram input) {
        if (wire.length < input.length()) {
            wire = new byte[input.length()];
        }
        System.arraycopy(input.content(), 0, wire, 0, input.content().length);
        node.onDatagram(nanos, input.link(), input.source(), input.port(), wire, 0, input.length());
    }

    // ---- Stand-ins for randomness and encryption

    private final class ReplayedRandom implements RandomSource {
        @Override
        public long nextLong() {
            Long value = draws.poll();
            if (value == null) {
                divergences.note("the node draws a random value, which the recorded node did not");
                return 0;
            }
            return value;
        }

        @Override
        public void nextBytes(byte[] target, int offset, int length) {
            Arrays.fill(target, offset, offset + length, (byte) 0);
        }
    }

    /** Treats the recorded plaintext as the result of decryption, and leaves outgoing packets unencrypted. */
    private final class ReplayedProtection implements PacketProtection {
        private static final int CANNOT_OPEN = -1;

        private final CryptoParameters parameters;

        ReplayedProtection(CryptoParameters parameters) {
            this.parameters = parameters;
        }

        @Override
        public int seal(byte[] clear, int clearOffset, int clearLength, byte[] sealed, int wireOffset) {
            digest.sealing(clear, clearOffset, clearLength, sealed);
            int length = PacketProtection.wireLength(parameters, clearLength);
            System.arraycopy(clear, clearOffset, sealed, wireOffset, clearLength);
            Arrays.fill(sealed, wireOffset + clearLength, wireOffset + length, (byte) 0);
            return length;
        }

        @Override
        public int open(byte[] sealed, int offset, int length, byte[] clear) {
            Integer result = openings.poll();
            if (result == null) {
                divergences.note("the node tries to decrypt a datagram, which the recorded node did not");
                return CANNOT_OPEN;
            }
            if (result > 0) {
                System.arraycopy(sealed, offset, clear, PacketProtection.clearOffset(parameters), result);
            }
            return result;
        }
    }
}

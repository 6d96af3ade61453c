package org.quorate.engine.recording;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogEvent;
import org.quorate.base.log.LogSubsystem;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.reading.ConfigurationReload;
import org.quorate.config.reading.ReloadResult;
import org.quorate.config.reading.RunningConfiguration;
import org.quorate.engine.CpgConfiguration;
import org.quorate.engine.LocalClient;
import org.quorate.engine.NodeEvent;
import org.quorate.engine.NodeOutputs;
import org.quorate.engine.ReloadReadResult;
import org.quorate.services.framework.ServiceId;

/** Receives the outputs of a replayed node: adds them to the checksum, and returns the recorded results. */
final class ReplayedOutputs implements NodeOutputs {
    private final OutputDigest digest;
    private final ReplayWatcher watcher;
    private final ReplayedHostEnvironment host;
    private final String configurationFile;
    private final Cmap cmap;
    private RunningConfiguration running;

    private final Deque<LocalClient> endings = new ArrayDeque<>();
    private final Deque<String> recordedTexts = new ArrayDeque<>();
    private @Nullable Consumer<LocalClient> onEnd;
    private RecordedDetail.@Nullable OutputFailed failure;
    private @Nullable String refusal;
    /** The number of outputs during this input that can fail. */
    private int outputs;

    private int failAt;
    private @Nullable Failure lastFailure;

    /**
     * An output that failed.
     *
     * @param output its position among the input's outputs that can fail, starting at 1
     * @param digest the checksum up to and including this output
     */
    record Failure(int output, int digest) {}

    ReplayedOutputs(
            OutputDigest digest,
            ReplayWatcher watcher,
            ReplayedHostEnvironment host,
            String configurationFile,
            Cmap cmap,
            RunningConfiguration running) {
        this.digest = digest;
        this.watcher = watcher;
        this.host = host;
        this.configurationFile = configurationFile;
        this.cmap = cmap;
        this.running = running;
    }

    /** Sets the recorded results for the next input. */
    void expect(
            Deque<LocalClient> nextEndings,
            RecordedDetail.@Nullable OutputFailed nextFailure,
            @Nullable String nextRefusal) {
        endings.clear();
        endings.addAll(nextEndings);
        failure = nextFailure;
        refusal = nextRefusal;
        outputs = 0;
        lastFailure = null;
    }

    /** Puts these texts into the digest in place of the texts of the next input's log lines, so that their wording does not matter. */
    void useLogTexts(List<String> texts) {
        recordedTexts.clear();
        recordedTexts.addAll(texts);
    }

    /** Returns the output that failed during this input, or {@code null}. */
    @Nullable
    Failure lastFailure() {
        return lastFailure;
    }

    /**
     * Identifies the output that fails during the next input by its position instead of by the digest. 0 selects the
     * digest again.
     */
    void failAt(int output) {
        failAt = output;
    }

    int unusedEndings() {
        return endings.size();
    }

    /** Sets the callback that ends client sessions. */
    void connect(Consumer<LocalClient> clients) {
        onEnd = clients;
    }

    /** Throws if this output failed in the recording. */
    private void failIfRecorded() {
        outputs++;
        if (failure != null && (failAt == 0 ? failure.digest() == digest.value() : failAt == outputs)) {
            lastFailure = new Failure(outputs, digest.value());
            IllegalStateException again = new IllegalStateException(failure.text());
            again.setStackTrace(
                    new StackTraceElement[] {new StackTraceElement("recorded", "output", failure.file(), failure.line())
                    });
            failure = null;
            throw again;
        }
    }

    int unusedFailures() {
        return failure == null ? 0 : 1;
    }

    // ---- Outputs that are added to the checksum and passed to the watcher

    @Override
    public void send(int link, int hostId, byte[] buffer, int offset, int length, int segmentSize) {
        digest.send(link, hostId, buffer, offset, length, segmentSize);
        watcher.onSend(link, hostId, buffer, offset, length, segmentSize);
        failIfRecorded();
    }

    @Override
    public void storeRingSequence(long sequence) {
        digest.storeRingSequence(sequence);
        watcher.onStoreRingSequence(sequence);
        failIfRecorded();
    }

    @Override
    public void storeExpectedVotesTracking(int barrier) {
        digest.storeExpectedVotesTracking(barrier);
        watcher.onStoreExpectedVotesTracking(barrier);
        failIfRecorded();
    }

    @Override
    public boolean isLogEnabled(LogSubsystem subsystem, Level level) {
        return OutputDigest.counts(level) || watcher.isLogEnabled(level);
    }

    @Override
    public void log(LogEvent event) {
        if (OutputDigest.counts(event.level())) {
            digest.log(recordedTexts.isEmpty() ? event : event.withText(recordedTexts.remove()));
        }
        if (watcher.isLogEnabled(event.level())) {
            watcher.onLog(event);
        }
    }

    @Override
    public void openLinks(ClusterConfiguration configuration) {
        digest.openLinks(configuration);
        watcher.onOpenLinks(configuration);
        failIfRecorded();
    }

    @Override
    public void ready() {
        digest.ready();
    }

    @Override
    public void serviceLoaded(ServiceId service) {
        digest.serviceLoaded(service);
    }

    @Override
    public void serviceUnloading(ServiceId service) {
        digest.serviceUnloading(service);
        while (onEnd != null && !endings.isEmpty() && endings.getFirst().service() == service) {
            onEnd.accept(endings.remove());
        }
    }

    @Override
    public ReloadReadResult readConfiguration() {
        digest.readConfiguration();
        if (ReloadReadResult.Pending.RECORDED_REASON.equals(refusal)) {
            // Earlier reloads in the same input may have been read in time.
            if (host.unasked() == 0) {
                return new ReloadReadResult.Pending();
            }
        } else if (refusal != null) {
            return new ReloadReadResult.Refused(refusal);
        }
        ReloadResult result = ConfigurationReload.prepare(configurationFile, host, cmap, running);
        if (result instanceof ReloadResult.Ready ready) {
            running = ready.configuration();
        }
        return new ReloadReadResult.Validated(result);
    }

    @Override
    public void reopenLogs() {
        digest.reopenLogs();
    }

    @Override
    public void exit(int status, String where) {
        digest.exit(status, where);
        watcher.onExit(status, where);
    }

    @Override
    public void event(NodeEvent event) {
        digest.event(event);
        watcher.onEvent(event);
        failIfRecorded();
    }

    @Override
    public void cpgMessage(long client, int senderNodeId, int pid, byte[] buffer, int offset, int length) {
        digest.cpgMessage(client, senderNodeId, pid, buffer, offset, length);
        watcher.onMessage(client, senderNodeId, pid, buffer, offset, length);
        failIfRecorded();
    }

    @Override
    public void cpgConfiguration(long client, CpgConfiguration configuration) {
        digest.cpgConfiguration(client, configuration);
        watcher.onGroup(client, configuration);
        failIfRecorded();
    }

    @Override
    public void shutdownDecided(long client, int statusNumber) {
        digest.shutdownDecided(client, statusNumber);
    }

    @Override
    public void reloadDone(long client, int statusNumber) {
        digest.reloadDone(client, statusNumber);
    }
}

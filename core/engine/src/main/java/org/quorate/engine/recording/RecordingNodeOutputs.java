package org.quorate.engine.recording;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogEvent;
import org.quorate.base.log.LogSubsystem;
import org.quorate.config.ClusterConfiguration;
import org.quorate.engine.CpgConfiguration;
import org.quorate.engine.NodeEvent;
import org.quorate.engine.NodeOutputs;
import org.quorate.engine.ReloadReadResult;
import org.quorate.knet.PreparedDatagram;
import org.quorate.services.framework.ServiceId;

/** Wraps a node's outputs: adds them to the checksum, and records their results. */
final class RecordingNodeOutputs implements NodeOutputs {
    private final NodeOutputs outputs;
    private final OutputDigest digest;
    private final RecordingHostEnvironment host;
    private final Consumer<RecordedDetail> circumstances;

    RecordingNodeOutputs(
            NodeOutputs outputs,
            OutputDigest digest,
            RecordingHostEnvironment host,
            Consumer<RecordedDetail> circumstances) {
        this.outputs = outputs;
        this.digest = digest;
        this.host = host;
        this.circumstances = circumstances;
    }

    @Override
    public void send(int link, int hostId, byte[] buffer, int offset, int length, int segmentSize) {
        digest.send(link, hostId, buffer, offset, length, segmentSize);
        try {
            outputs.send(link, hostId, buffer, offset, length, segmentSize);
        } catch (RuntimeException | Error e) {
            noteFailure(e);
            throw e;
        }
    }

    @Override
    public void storeRingSequence(long sequence) {
        digest.storeRingSequence(sequence);
        try {
            outputs.storeRingSequence(sequence);
        } catch (RuntimeException | Error e) {
            noteFailure(e);
            throw e;
        }
    }

    /** Records an exception from an output. It makes the node exit, and must do the same in a replay. */
    private void noteFailure(Throwable failure) {
        StackTraceElement[] trace = failure.getStackTrace();
        String file = trace.length == 0 ? null : trace[0].getFileName();
        circumstances.accept(new RecordedDetail.OutputFailed(
                digest.value(),
                failure.toString(),
                file == null ? "unknown" : file,
                trace.length == 0 ? 0 : trace[0].getLineNumber()));
    }

    @Override
    public void storeExpectedVotesTracking(int barrier) {
        digest.storeExpectedVotesTracking(barrier);
        try {
            outputs.storeExpectedVotesTracking(barrier);
        } catch (RuntimeException | Error e) {
            noteFailure(e);
            throw e;
        }
    }

    @Override
    public boolean isLogEnabled(LogSubsystem subsystem, Level level) {
        return OutputDigest.counts(level) || outputs.isLogEnabled(subsystem, level);
    }

    @Override
    public void log(LogEvent event) {
        if (OutputDigest.counts(event.level())) {
            digest.log(event);
        }
        if (event.level().isShownAt(Level.NOTICE)) {
            circumstances.accept(new RecordedDetail.Logged(event.level(), event.text()));
        }
        if (outputs.isLogEnabled(event.subsystem(), event.level())) {
            outputs.log(event);
        }
    }

    /** These events are not part of the digest, so recordings of releases without them still replay. */
    @Override
    public void remember(EventData data, Supplier<String> text) {
        outputs.remember(data, text);
    }

    @Override
    public void openLinks(ClusterConfiguration configuration) {
        digest.openLinks(configuration);
        try {
            outputs.openLinks(configuration);
        } catch (RuntimeException | Error e) {
            noteFailure(e);
            throw e;
        }
    }

    /** The exit notice is not part of the digest, because it only takes effect after the last input. */
    @Override
    public void prepareExitNotice(List<PreparedDatagram> datagrams) {
        outputs.prepareExitNotice(datagrams);
    }

    @Override
    public void ready() {
        digest.ready();
        outputs.ready();
    }

    @Override
    public void serviceLoaded(ServiceId service) {
        digest.serviceLoaded(service);
        outputs.serviceLoaded(service);
    }

    @Override
    public void serviceUnloading(ServiceId service) {
        digest.serviceUnloading(service);
        outputs.serviceUnloading(service);
    }

    @Override
    public ReloadReadResult readConfiguration() {
        digest.readConfiguration();
        ReloadReadResult answer = outputs.readConfiguration();
        List<RecordedHostQuery> queries = host.take();
        if (answer instanceof ReloadReadResult.Pending) {
            circumstances.accept(new RecordedDetail.ReloadRefused(ReloadReadResult.Pending.RECORDED_REASON));
            return answer;
        }
        queries.forEach(asked -> circumstances.accept(new RecordedDetail.HostQueried(asked)));
        if (answer instanceof ReloadReadResult.Refused refused) {
            circumstances.accept(new RecordedDetail.ReloadRefused(refused.reason()));
        }
        return answer;
    }

    @Override
    public void reopenLogs() {
        digest.reopenLogs();
        outputs.reopenLogs();
    }

    @Override
    public void exit(int status, String where) {
        digest.exit(status, where);
        outputs.exit(status, where);
    }

    @Override
    public void event(NodeEvent event) {
        digest.event(event);
        if (!(event instanceof NodeEvent.VotesCounted)) {
            circumstances.accept(new RecordedDetail.EventEmitted(event.toString()));
        }
        try {
            outputs.event(event);
        } catch (RuntimeException | Error e) {
            noteFailure(e);
            throw e;
        }
    }

    @Override
    public void cpgMessage(long client, int senderNodeId, int pid, byte[] buffer, int offset, int length) {
        digest.cpgMessage(client, senderNodeId, pid, buffer, offset, length);
        try {
            outputs.cpgMessage(client, senderNodeId, pid, buffer, offset, length);
        } catch (RuntimeException | Error e) {
            noteFailure(e);
            throw e;
        }
    }

    @Override
    public void cpgConfiguration(long client, CpgConfiguration configuration) {
        digest.cpgConfiguration(client, configuration);
        try {
            outputs.cpgConfiguration(client, configuration);
        } catch (RuntimeException | Error e) {
            noteFailure(e);
            throw e;
        }
    }

    @Override
    public void cpgCutOff(long client, String reason) {
        outputs.cpgCutOff(client, reason);
    }

    @Override
    public void roomAgain() {
        outputs.roomAgain();
    }

    @Override
    public void shutdownDecided(long client, int statusNumber) {
        digest.shutdownDecided(client, statusNumber);
        outputs.shutdownDecided(client, statusNumber);
    }

    @Override
    public void reloadDone(long client, int statusNumber) {
        digest.reloadDone(client, statusNumber);
        outputs.reloadDone(client, statusNumber);
    }
}

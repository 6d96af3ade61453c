package org.quorate.daemon;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogEvent;
import org.quorate.base.log.LogSubsystem;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.error.ConfigurationError;
import org.quorate.config.error.ErrorCode;
import org.quorate.config.reading.ConfigurationNotice;
import org.quorate.config.reading.ConfigurationResult;
import org.quorate.config.reading.NoticeCode;
import org.quorate.engine.CpgConfiguration;
import org.quorate.engine.Node;
import org.quorate.engine.NodeEvent;
import org.quorate.engine.NodeOutputs;
import org.quorate.engine.PersistentNodeState;
import org.quorate.engine.ReloadReadResult;
import org.quorate.runtime.host.SecureRandomSource;

/**
 * Starts a node without network, disk or clients, so that {@code -t} can report what its services would reject. The run
 * ends before a real node would open its links.
 */
final class NodeStartupDryRun implements NodeOutputs {
    private final List<ConfigurationNotice> errors = new ArrayList<>();
    private @Nullable ConfigurationError startError;
    private int exitStatus;
    private String exitPlace = "";

    private NodeStartupDryRun() {}

    /**
     * Performs the dry run.
     *
     * @param accepted the configuration; its map is modified
     */
    static NodeStartupDryRun of(ConfigurationResult.Accepted accepted) {
        NodeStartupDryRun rehearsal = new NodeStartupDryRun();
        Node node = new Node(
                accepted.configuration().cluster(),
                accepted.map(),
                PersistentNodeState.NEW,
                new SecureRandomSource(),
                rehearsal);
        node.start(0);
        rehearsal.startError = node.startError();
        return rehearsal;
    }

    /** Returns the exit status, or 0 if the node would run. */
    int exitStatus() {
        return exitStatus;
    }

    /** Returns why the node would not run, or {@code null} if it would. */
    @Nullable
    ConfigurationError error() {
        if (startError != null || exitStatus == 0) {
            return startError;
        }
        return ConfigurationError.of(ErrorCode.START_FAILED, errors.getFirst().text());
    }

    String exitPlace() {
        return exitPlace;
    }

    /** Returns the lines of level error and above that the node logged. */
    List<ConfigurationNotice> errors() {
        return List.copyOf(errors);
    }

    @Override
    public boolean isLogEnabled(LogSubsystem subsystem, Level level) {
        return level.isShownAt(Level.ERROR);
    }

    @Override
    public void log(LogEvent event) {
        // The caller logs the final exit line itself.
        if (event.level().isShownAt(Level.ERROR) && event.data().code() != EventCode.FAILED) {
            errors.add(new ConfigurationNotice(NoticeCode.ERROR, event.subsystem(), event.level(), event.text()));
        }
    }

    @Override
    public void exit(int status, String where) {
        exitStatus = status;
        exitPlace = where;
    }

    @Override
    public ReloadReadResult readConfiguration() {
        return new ReloadReadResult.Refused("a dry run cannot reload its configuration");
    }

    @Override
    public void send(int link, int hostId, byte[] buffer, int offset, int length, int segmentSize) {
        // A dry run has no network.
    }

    @Override
    public void openLinks(ClusterConfiguration configuration) {
        // A dry run has no links.
    }

    @Override
    public void storeRingSequence(long sequence) {
        // The real node's state must not be touched.
    }

    @Override
    public void storeExpectedVotesTracking(int barrier) {
        // The real node's state must not be touched.
    }

    @Override
    public void ready() {
        // A dry run forms no ring.
    }

    @Override
    public void reopenLogs() {
        // A dry run has no log files.
    }

    @Override
    public void event(NodeEvent event) {
        // A dry run has no subscribers.
    }

    @Override
    public void cpgMessage(long client, int senderNodeId, int pid, byte[] buffer, int offset, int length) {
        // A dry run has no group members.
    }

    @Override
    public void cpgConfiguration(long client, CpgConfiguration configuration) {
        // A dry run has no group members.
    }
}

package org.quorate.daemon;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogEvent;
import org.quorate.base.log.Subsystem;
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
import org.quorate.engine.ReloadAnswer;
import org.quorate.engine.StoredState;
import org.quorate.runtime.host.SecureRandomSource;

/**
 * Starts a node that has neither network nor disk nor clients: what its services refuse, {@code -t} can say. It is over before a real one
 * would open its links.
 */
final class StartRehearsal implements NodeOutputs {
    private final List<ConfigurationNotice> errors = new ArrayList<>();
    private @Nullable ConfigurationError startError;
    private int exitStatus;
    private String exitPlace = "";

    private StartRehearsal() {}

    /**
     * @param accepted its map is changed
     */
    static StartRehearsal of(ConfigurationResult.Accepted accepted) {
        StartRehearsal rehearsal = new StartRehearsal();
        Node node = new Node(
                accepted.configuration().cluster(),
                accepted.map(),
                StoredState.NEW,
                new SecureRandomSource(),
                rehearsal);
        node.start(0);
        rehearsal.startError = node.startError();
        return rehearsal;
    }

    /** 0 if the node would run. */
    int exitStatus() {
        return exitStatus;
    }

    /** Why the node would not run; {@code null} if it would. */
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

    /** What it said on the way, from errors up. */
    List<ConfigurationNotice> errors() {
        return List.copyOf(errors);
    }

    @Override
    public boolean isLogEnabled(Subsystem subsystem, Level level) {
        return level.isShownAt(Level.ERROR);
    }

    @Override
    public void log(LogEvent event) {
        // whoever asked ends with the last line himself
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
    public ReloadAnswer readConfiguration() {
        return new ReloadAnswer.Refused("nobody reloads a node that only tries to start");
    }

    @Override
    public void send(int link, int hostId, byte[] buffer, int offset, int length, int segmentSize) {
        // there is no network
    }

    @Override
    public void openLinks(ClusterConfiguration configuration) {
        // nor are there links
    }

    @Override
    public void storeRingSequence(long sequence) {
        // the real node's is not touched
    }

    @Override
    public void storeExpectedVotesTracking(int barrier) {
        // as above
    }

    @Override
    public void ready() {
        // no ring is formed
    }

    @Override
    public void reopenLogs() {
        // there are none
    }

    @Override
    public void event(NodeEvent event) {
        // nobody is told
    }

    @Override
    public void cpgMessage(long client, int senderNodeId, int pid, byte[] buffer, int offset, int length) {
        // nobody is in a group
    }

    @Override
    public void cpgConfiguration(long client, CpgConfiguration configuration) {
        // as above
    }
}

package org.quorate.clusterfs.replication;

import java.util.List;
import org.quorate.base.log.Level;

/** Tells the operator when writes wait for nodes that may have newer files, and ends the wait on request. */
final class StaleFilesWait {
    /** The code of the published problem, on which the alerts examine the cluster at once. */
    private static final String PROBLEM = "newer-files-awaited";

    private final ReplicationStateMachine machine;
    private final LastTermTracker lastTerm;

    /** The nodes that the log has last named. */
    private List<Integer> logged = List.of();

    StaleFilesWait(ReplicationStateMachine machine, LastTermTracker lastTerm) {
        this.machine = machine;
        this.lastTerm = lastTerm;
    }

    private List<Integer> awaited() {
        return machine.policy().newerFilesOn();
    }

    /** Logs the beginning, a change or the end of the wait. It must not be called during an exchange. */
    void logChange(boolean isWritable) {
        if (logged.equals(awaited())) {
            return;
        }
        logged = awaited();
        if (!logged.isEmpty()) {
            String text = "writes wait: " + machine.waitReason().text();
            machine.log(Level.WARNING, text);
            machine.sink().problemBegan(PROBLEM, text);
            return;
        }
        machine.sink().problemEnded(PROBLEM);
        if (isWritable) {
            machine.log(Level.NOTICE, "writes no longer wait for newer files");
        }
    }

    /** Ends the wait, and returns whether there was one. */
    boolean override() {
        if (awaited().isEmpty()) {
            return false;
        }
        machine.log(
                Level.WARNING,
                "an operator has ended the wait for %s; changes that only those nodes have may be lost"
                        .formatted(WaitReason.nodes(awaited())));
        lastTerm.note(new TermEvent.Overridden());
        machine.restartExchange();
        return true;
    }
}

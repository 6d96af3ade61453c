package org.quorate.cli.local;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.playground.LocalNode;
import org.quorate.cli.playground.Playground;
import org.quorate.cli.target.LocalCluster;

/** Stops and removes a local cluster. */
final class Shutdown {
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private Shutdown() {}

    /** Stops all processes, pmxcfs first, and returns the number of nodes that were running. */
    static int of(Playground playground) throws CommandFailure, InterruptedException {
        for (LocalNode node : playground.nodes()) {
            node.files().processes().forEach(ProcessHandle::destroy);
        }
        for (LocalNode node : playground.nodes()) {
            LocalCluster.endFiles(node, true, PATIENCE);
        }
        List<ProcessHandle> daemons = new ArrayList<>();
        for (LocalNode node : playground.nodes()) {
            node.process().ifPresent(daemons::add);
        }
        daemons.forEach(ProcessHandle::destroy);
        for (ProcessHandle daemon : daemons) {
            if (!LocalNode.stop(daemon, PATIENCE) && daemon.isAlive()) {
                System.err.println("quorate: process " + daemon.pid() + " does not stop, killing it");
                if (!LocalNode.kill(daemon, PATIENCE)) {
                    throw new CommandFailure("process " + daemon.pid() + " could not be killed");
                }
            }
        }
        return daemons.size();
    }

    static void remove(Playground playground) throws CommandFailure {
        try {
            playground.delete();
        } catch (IOException failed) {
            throw new CommandFailure("cannot remove " + playground.directory() + ": " + failed.getMessage());
        }
    }
}

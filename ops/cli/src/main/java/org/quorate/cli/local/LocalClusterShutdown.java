package org.quorate.cli.local;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.localcluster.LocalClusterDaemon;
import org.quorate.cli.localcluster.LocalClusterDirectory;
import org.quorate.cli.selection.LocalClusterOption;

/** Stops and removes a local cluster. */
final class LocalClusterShutdown {
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private LocalClusterShutdown() {}

    /** Stops all processes in the order of a machine's shutdown, and returns the number of nodes that were running. */
    static int of(LocalClusterDirectory directory) throws CommandFailure, InterruptedException {
        for (LocalClusterDaemon node : directory.nodes()) {
            LocalHaCluster.kill(node);
        }
        List<ProcessHandle> daemons = new ArrayList<>();
        for (LocalClusterDaemon node : directory.nodes()) {
            node.process().ifPresent(daemons::add);
        }
        daemons.forEach(ProcessHandle::destroy);
        for (ProcessHandle daemon : daemons) {
            if (!LocalClusterDaemon.stop(daemon, PATIENCE) && daemon.isAlive()) {
                System.err.println("quorate: process " + daemon.pid() + " does not stop, killing it");
                if (!LocalClusterDaemon.kill(daemon, PATIENCE)) {
                    throw new CommandFailure("process " + daemon.pid() + " could not be killed");
                }
            }
        }
        for (LocalClusterDaemon node : directory.nodes()) {
            node.files().processes().forEach(ProcessHandle::destroy);
        }
        for (LocalClusterDaemon node : directory.nodes()) {
            LocalClusterOption.stopPmxcfs(node, true, PATIENCE);
        }
        return daemons.size();
    }

    static void remove(LocalClusterDirectory directory) throws CommandFailure {
        try {
            directory.delete();
        } catch (IOException failed) {
            throw new CommandFailure("cannot remove " + directory.directory() + ": " + failed.getMessage());
        }
    }
}

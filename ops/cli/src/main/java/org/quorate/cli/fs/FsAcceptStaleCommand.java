package org.quorate.cli.fs;

import java.io.IOException;
import java.util.List;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.pvecm.TerminalConsole;
import org.quorate.management.OperatorConsole;
import org.quorate.management.host.StaleFiles;
import org.quorate.management.linux.LinuxManagedHost;
import org.quorate.management.spi.PmxcfsControl;
import org.quorate.management.spi.PmxcfsControl.AwaitedNode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate fs accept-stale}: ends the wait for a node that may have newer files. */
@Command(
        name = "accept-stale",
        description = {
            "Accept writes again, without waiting for a node that may have newer files.",
            "Changes that only the awaited nodes have are then missing from /etc/pve. Use this command only if those"
                    + " nodes cannot be started. Run it on one of the waiting nodes."
        })
final class FsAcceptStaleCommand extends FsCommand.FsSubcommand {
    private static final int EXCHANGE_SECONDS = 30;

    @Option(names = "--yes", description = "Do not ask for confirmation.")
    private boolean isConfirmed;

    @Override
    public Integer call() throws CommandFailure, InterruptedException {
        return run(client -> {
            if (!client.state().quorate()) {
                throw new CommandFailure(
                        ExitCode.NOT_QUORATE,
                        "this node has no quorum, which this command cannot replace; see 'pvecm status'. Nothing was changed.");
            }
            accept(target.control(), new TerminalConsole(false));
        });
    }

    private void accept(PmxcfsControl pmxcfs, OperatorConsole console) throws IOException, CommandFailure {
        List<AwaitedNode> awaited = pmxcfs.awaitedNodes();
        if (!awaited.isEmpty()) {
            confirm(awaited, console);
            if (!awaited.containsAll(pmxcfs.awaitedNodes())) {
                throw new CommandFailure(
                        "this node now waits for other nodes, so nothing was changed; run the command again");
            }
        }
        if (awaited.isEmpty() || !pmxcfs.acceptStaleFiles()) {
            console.print("This node does not wait for newer files, so nothing was changed.");
            return;
        }
        if (!LinuxManagedHost.INSTANCE
                .time()
                .waitUntil(EXCHANGE_SECONDS, () -> pmxcfs.awaitedNodes().isEmpty())) {
            throw new CommandFailure(
                    ExitCode.TIMEOUT,
                    "writes still wait after " + EXCHANGE_SECONDS + " s; see 'journalctl -u pve-cluster'");
        }
        console.print("Writes no longer wait for " + StaleFiles.names(awaited) + '.');
    }

    private void confirm(List<AwaitedNode> awaited, OperatorConsole console) throws IOException, CommandFailure {
        console.warn("WARNING: " + StaleFiles.problem(awaited) + ".\n"
                + "If you go on without them, recent changes may be missing, such as a guest's move or a revoked key.\n"
                + "When the nodes meet again, one side's files replace the other's."
                + " 'quorate fs conflicts' on the losing side then shows what was lost.");
        if (!isConfirmed && !console.confirms("Accept writes on the present files (yes/no)? ")) {
            throw new CommandFailure("nothing was changed; answer 'yes', or pass --yes");
        }
    }
}

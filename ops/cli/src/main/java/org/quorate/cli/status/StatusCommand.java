package org.quorate.cli.status;

import java.util.concurrent.Callable;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.command.Repetition;
import org.quorate.cli.target.Target;
import org.quorate.daemon.control.ClusterAccess;
import org.quorate.daemon.control.ClusterAccessException;
import org.quorate.daemon.control.QuorumStatus;
import org.quorate.tools.corosync.ToolEnvironment;
import org.quorate.tools.output.JsonDocument;
import org.quorate.tools.output.QuorumText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate status}: prints the same as corosync-quorumtool -s. */
@Command(
        name = "status",
        description = "Show quorum, votes and members as one node sees them, like corosync-quorumtool -s."
                + " Exit status: 0 if quorate, 2 if not quorate, 1 or 124 if the state is unknown.")
public final class StatusCommand implements Callable<Integer> {
    @Mixin
    private final Target target = new Target();

    @Mixin
    private final Patience patience = new Patience();

    @Mixin
    private final Repetition repetition = new Repetition();

    @Option(names = "--json", description = "Print one JSON object instead of text.")
    private boolean json;

    @Override
    public Integer call() throws CommandFailure, InterruptedException {
        return repetition.run(json, this::show);
    }

    private int show() throws CommandFailure {
        ToolEnvironment environment = target.toolEnvironment();
        QuorumStatus status;
        try (ClusterAccess access = target.connect(patience.budget())) {
            status = access.quorumStatus();
        } catch (ClusterAccessException failed) {
            throw Target.unknown(failed);
        }
        if (json) {
            System.out.println(JsonDocument.quorum(status));
        } else if (status.votes() == null) {
            throw new CommandFailure("no quorum provider is configured; the node does not use quorum");
        } else {
            QuorumText text = new QuorumText(QuorumText.Style.DEFAULT, environment.names());
            System.out.print(text.status(status, environment.clock().get()));
        }
        return status.quorate() ? ExitCode.OK : ExitCode.NOT_QUORATE;
    }
}

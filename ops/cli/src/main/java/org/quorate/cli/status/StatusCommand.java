package org.quorate.cli.status;

import java.util.concurrent.Callable;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.command.WatchOption;
import org.quorate.cli.selection.DaemonTargetOptions;
import org.quorate.daemon.control.ClusterAccess;
import org.quorate.daemon.control.ClusterAccessException;
import org.quorate.daemon.control.QuorumStatus;
import org.quorate.daemon.control.QuorumtoolFormatter;
import org.quorate.management.linux.LinuxManagedHost;
import org.quorate.tools.corosync.ToolEnvironment;
import org.quorate.tools.output.JsonOutput;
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
    private final DaemonTargetOptions target = new DaemonTargetOptions();

    @Mixin
    private final TimeoutOption timeoutOption = new TimeoutOption();

    @Mixin
    private final WatchOption watchOption = new WatchOption();

    @Option(names = "--json", description = "Print one JSON object instead of text.")
    private boolean json;

    @Override
    public Integer call() throws CommandFailure, InterruptedException {
        return watchOption.run(json, this::show);
    }

    private int show() throws CommandFailure {
        ToolEnvironment environment = target.toolEnvironment();
        QuorumStatus status;
        try (ClusterAccess access = target.connect(timeoutOption.budget())) {
            status = access.quorumStatus();
        } catch (ClusterAccessException failed) {
            throw DaemonTargetOptions.unknown(failed);
        }
        if (json) {
            System.out.println(JsonOutput.quorum(status));
        } else if (status.votes() == null) {
            throw new CommandFailure("no quorum provider is configured; the node does not use quorum");
        } else {
            QuorumtoolFormatter text = new QuorumtoolFormatter(QuorumtoolFormatter.Style.DEFAULT, environment.names());
            System.out.print(text.status(status, environment.clock().get()));
        }
        if (!target.isNamed()) {
            LinuxManagedHost.INSTANCE.pmxcfs().warnIfStale(System.err::println);
        }
        return status.quorate() ? ExitCode.OK : ExitCode.NOT_QUORATE;
    }
}

package org.quorate.cli.status;

import java.util.concurrent.Callable;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.command.WatchOption;
import org.quorate.cli.selection.DaemonTargetOptions;
import org.quorate.daemon.control.ClusterAccess;
import org.quorate.daemon.control.ClusterAccessException;
import org.quorate.daemon.control.LinkStatus;
import org.quorate.tools.output.CfgtoolLinkFormatter;
import org.quorate.tools.output.JsonOutput;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate links}: prints the same as corosync-cfgtool -s. */
@Command(
        name = "links",
        description = "Show the state of one node's links, like corosync-cfgtool -s."
                + " Exit status: 0 if all links are up, 100 if a link is down, 1 or 124 if the state is unknown.")
public final class LinksCommand implements Callable<Integer> {
    @Mixin
    private final DaemonTargetOptions target = new DaemonTargetOptions();

    @Mixin
    private final TimeoutOption timeoutOption = new TimeoutOption();

    @Mixin
    private final WatchOption watchOption = new WatchOption();

    @Option(
            names = {"-n", "--nodes"},
            description = "List the links by node, with addresses and MTU, like corosync-cfgtool -n.")
    private boolean nodes;

    @Option(
            names = {"-b", "--brief"},
            description = "Print one line per link, like corosync-cfgtool -s -b.")
    private boolean brief;

    @Option(names = "--json", description = "Print one JSON object instead of text.")
    private boolean json;

    @Override
    public Integer call() throws CommandFailure, InterruptedException {
        return watchOption.run(json, this::show);
    }

    private int show() throws CommandFailure {
        LinkStatus status;
        try (ClusterAccess access = target.connect(timeoutOption.budget())) {
            status = access.linkStatus();
        } catch (ClusterAccessException failed) {
            throw DaemonTargetOptions.unknown(failed);
        }
        if (json) {
            System.out.println(JsonOutput.links(status));
        } else {
            System.out.print(nodes ? CfgtoolLinkFormatter.nodes(status) : CfgtoolLinkFormatter.status(status, brief));
        }
        return isDegraded(status) ? ExitCode.DEGRADED : ExitCode.OK;
    }

    private static boolean isDegraded(LinkStatus status) {
        for (LinkStatus.Node node : status.nodes()) {
            for (LinkStatus.Link link : node.links()) {
                if (node.nodeId() != status.localNodeId() && link.enabled() && !link.connected()) {
                    return true;
                }
            }
        }
        return false;
    }
}

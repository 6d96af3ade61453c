package org.quorate.management.change;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.quorate.client.VoteInfo;
import org.quorate.ha.store.PveStore;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ParameterFormat;
import org.quorate.management.ParameterSchema;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.conf.NodelistEntry;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.spi.CorosyncControl;
import org.quorate.management.spi.FileAccess;

/**
 * Implements {@code pvecm mark-off}, which says that a node is off on purpose. A mark is a file with the node's name, and counts only while
 * the node is absent. Nothing verifies it, so it is no proof for fencing, and changes no votes.
 */
public record OffMarks(ManagedHost managedHost) {
    public static final ParameterSchema PARAMETERS =
            ParameterSchema.NONE.required("node", ParameterFormat.NODE).flag("undo");

    private static final Path DIRECTORY = EtcPve.ROOT.resolve(PveStore.OFF_MARKS);

    /** The content of a mark once its node has left. Until then the file is empty. */
    private static final String HAS_LEFT = "absent\n";

    /** A member has this time to leave. A mark that stayed would hide a crash much later. */
    private static final Duration TIME_TO_LEAVE = Duration.ofMinutes(15);

    public void run(ValidatedParameters parameters, OperatorConsole operator) throws IOException {
        NodelistEntry node = managedHost.etcPve().requireCluster().requiredNode(parameters.text("node"));
        Path mark = DIRECTORY.resolve(node.name());
        managedHost.etcPve().requireWritable();
        if (parameters.isOn("undo")) {
            operator.print("node '" + node.name()
                    + (managedHost.files().deleteIfExists(mark) ? "' is no longer" : "' was not") + " marked as off");
            return;
        }
        CorosyncControl ring = managedHost.ring();
        boolean isMember = ring.members().contains(node.id());
        VoteInfo own = ring.votes();
        int left = CorosyncControl.votesWithout(node.id(), ring.memberVotes(), own.deviceVotes());
        managedHost.files().createParents(mark);
        managedHost.files().write(mark, isMember ? "" : HAS_LEFT);
        managedHost.logToCluster("node '" + node.name() + "' is marked as off on purpose", operator);
        operator.print("node '" + node.name() + "' is marked as off until it returns"
                + (isMember ? "; power it off within " + TIME_TO_LEAVE.toMinutes() + " minutes" : ""));
        operator.print("Without it the cluster has " + left + " of " + own.expectedVotes() + " votes, and needs "
                + own.quorum() + (left < own.quorum() ? ", so it loses quorum." : "."));
    }

    /** Returns the nodes that are marked and absent. */
    public List<NodelistEntry> offNodes() throws IOException {
        List<NodelistEntry> off = new ArrayList<>();
        for (NodelistEntry node :
                managedHost.ring().notCounted(managedHost.etcPve().requireCluster())) {
            if (managedHost.files().exists(DIRECTORY.resolve(node.name()))) {
                off.add(node);
            }
        }
        return off;
    }

    /** Returns the listed nodes that are not {@link #offNodes}. */
    public List<NodelistEntry> expectedNodes() throws IOException {
        List<NodelistEntry> off = offNodes();
        return managedHost.etcPve().requireCluster().nodes().stream()
                .filter(node -> !off.contains(node))
                .toList();
    }

    /**
     * Notes which marked nodes have left, and ends the marks of those that are back. Every node does so, because the one that returns may
     * run Proxmox's stack.
     */
    public void follow(OperatorConsole log) throws IOException {
        FileAccess files = managedHost.files();
        for (Path mark : files.isDirectory(DIRECTORY) ? files.list(DIRECTORY) : List.<Path>of()) {
            FileAccess.Status status = files.status(mark, false).orElse(null);
            if (status == null
                    || !managedHost.etcPve().isQuorate()
                    || !managedHost.pmxcfs().awaitedNodes().isEmpty()) {
                continue;
            }
            // The members are read after the mark, or a node that has only just left would seem to be back.
            NodelistEntry node = managedHost
                    .etcPve()
                    .conf()
                    .node(String.valueOf(mark.getFileName()))
                    .orElse(null);
            boolean hasLeft = status.sizeBytes() > 0;
            boolean isOverdue = managedHost
                    .time()
                    .instant()
                    .isAfter(status.mtime().toInstant().plus(TIME_TO_LEAVE));
            if (node != null && !managedHost.ring().members().contains(node.id())) {
                if (!hasLeft) {
                    files.write(mark, HAS_LEFT);
                }
            } else if ((node == null || hasLeft || isOverdue) && files.deleteIfExists(mark)) {
                log.print("node '" + mark.getFileName() + "' is no longer marked as off");
            }
        }
    }
}

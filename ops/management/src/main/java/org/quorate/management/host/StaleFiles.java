package org.quorate.management.host;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.management.OperationException;
import org.quorate.management.spi.HostClock;
import org.quorate.management.spi.PmxcfsControl;
import org.quorate.management.spi.PmxcfsControl.AwaitedNode;

/** Tells the operator that a quorate node accepts no writes, because an absent node may have newer files. */
public final class StaleFiles {
    public static final String REMEDY =
            "start pve-cluster and corosync there, or run 'quorate fs accept-stale' to go on without those files";

    /** When nodes start together, quorum comes a moment before the last pmxcfs has joined. */
    private static final int JOIN_SECONDS = 3;

    private StaleFiles() {}

    /** Throws the {@link #notice} if it lasts for 3 s. A write would block, and then time out without a reason. */
    public static void requireNoWait(PmxcfsControl pmxcfs, HostClock time) throws IOException {
        Optional<String> notice = notice(pmxcfs);
        if (notice.isPresent()
                && !time.waitUntil(JOIN_SECONDS, () -> notice(pmxcfs).isEmpty())) {
            throw new OperationException(notice.get());
        }
    }

    /** Returns a list such as {@code node 2 (beta), node 3 (gamma)}. */
    public static String names(List<AwaitedNode> nodes) {
        return nodes.stream()
                .map(node -> "node " + node.id() + (node.name().isEmpty() ? "" : " (" + node.name() + ')'))
                .collect(Collectors.joining(", "));
    }

    public static String problem(List<AwaitedNode> nodes) {
        return "writes to " + EtcPve.ROOT + " wait for " + names(nodes) + ", which may have newer files";
    }

    /** Returns the problem and its remedy, or nothing if the node is not known to wait. */
    public static Optional<String> notice(PmxcfsControl pmxcfs) {
        try {
            List<AwaitedNode> nodes = pmxcfs.awaitedNodes();
            return nodes.isEmpty() ? Optional.empty() : Optional.of(problem(nodes) + "; " + REMEDY);
        } catch (IOException noAnswer) {
            // The notice only adds to another error or to a status, which must still be shown.
            return Optional.empty();
        }
    }

    /** Adds the {@link #notice} to the failure of a change, of which the mount says only "Device or resource busy". */
    public static OperationException explain(Exception failure, PmxcfsControl pmxcfs) {
        OperationException plain = OperationException.of(failure);
        if (plain.kind() != OperationException.Kind.FAILED || plain.getMessage().contains(REMEDY)) {
            return plain;
        }
        return notice(pmxcfs)
                .map(notice -> new OperationException(plain.kind(), plain.getMessage() + '\n' + notice, plain.errors()))
                .orElse(plain);
    }
}

package org.quorate.management.keys;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.quorate.host.ProvingNodes;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.spi.FileAccess;

/** Maintains the list of {@link ProvingNodes} in {@code /etc/pve}, and this node's copy of it. */
public final class ProvingNodeList {
    /** The package creates this file when it takes the node off the list, because an older release is about to replace this one. */
    private static final Path WITHDRAWN = Path.of("/run/quorate/proof-withdrawn");

    private final ManagedHost managedHost;
    private final FileAccess files;

    public ProvingNodeList(ManagedHost managedHost) {
        this.managedHost = managedHost;
        this.files = managedHost.files();
    }

    private static Path entry(String node) {
        return ProvingNodes.DIRECTORY.resolve(ProvingNodes.hostNameOf(node));
    }

    /** Returns whether {@code /etc/pve} lists a node, or the copy does and {@code /etc/pve} may be outdated or not mounted. */
    public boolean lists(String node) throws IOException {
        return files.exists(entry(node)) || (!managedHost.etcPve().isQuorate() && copyLists(node));
    }

    /** Returns whether the copy lists a node. This does not touch {@code /etc/pve}. */
    public boolean copyLists(String node) throws IOException {
        return ProvingNodes.lists(files.text(ProvingNodes.LOCAL_COPY), node);
    }

    /** Returns whether this node is a member that can write, and has yet to {@link #addThisNode add itself}. */
    public boolean lacksThisNode() throws IOException {
        // A node without its directory may be about to receive the cluster's files, and must not write before that.
        return !files.exists(entry(managedHost.name()))
                && managedHost.etcPve().members().isInQuorateCluster()
                && managedHost.etcPve().isQuorate()
                && files.isDirectory(EtcPve.NODES.resolve(managedHost.name()));
    }

    public void addThisNode() throws IOException {
        Path entry = entry(managedHost.name());
        if (!files.exists(entry) && !files.exists(WITHDRAWN)) {
            files.createParents(entry);
            files.createFile(entry);
        }
    }

    /** Takes a name off the list, because the next machine with that name may run an older release. A newer one adds itself. */
    public void remove(String node) throws IOException {
        files.deleteIfExists(entry(node));
    }

    /** Updates the copy. Without quorum it only grows, because the bare mount point and an outdated database lack names too. */
    public void updateCopy() throws IOException {
        String copy = files.text(ProvingNodes.LOCAL_COPY);
        Set<String> names = new TreeSet<>();
        if (files.isDirectory(ProvingNodes.DIRECTORY)) {
            files.list(ProvingNodes.DIRECTORY).forEach(file -> names.add(String.valueOf(file.getFileName())));
        }
        if (!names.containsAll(copy.lines().toList()) && !managedHost.etcPve().isQuorate()) {
            names.addAll(copy.lines().toList());
        }
        String text = names.stream().map(name -> name + '\n').collect(Collectors.joining());
        if (!text.equals(copy)) {
            files.createParents(ProvingNodes.LOCAL_COPY);
            files.replace(ProvingNodes.LOCAL_COPY, text, "rw-r--r--");
        }
    }
}

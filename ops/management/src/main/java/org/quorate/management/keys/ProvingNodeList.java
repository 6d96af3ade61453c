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

    /** Returns whether {@code /etc/pve} lists a node, or the copy does and the list is not {@link #isCurrent current}. */
    public boolean lists(String node) throws IOException {
        return files.exists(entry(node)) || (!isCurrent() && copyLists(node));
    }

    /** The bare mount point and an outdated database lack names, and a rollback to a backup of release 1.0 removes the whole list. */
    private boolean isCurrent() throws IOException {
        return managedHost.etcPve().isQuorate() && files.isDirectory(ProvingNodes.DIRECTORY);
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

    /** Adds this node. If the list is gone, it also adds the nodes of the copy, because one whose quorate-api is stopped cannot do that. */
    public void addThisNode() throws IOException {
        if (files.exists(entry(managedHost.name())) || files.exists(WITHDRAWN)) {
            return;
        }
        Set<String> names = new TreeSet<>(Set.of(managedHost.name()));
        if (!files.isDirectory(ProvingNodes.DIRECTORY)) {
            for (String node : files.text(ProvingNodes.LOCAL_COPY).lines().toList()) {
                if (files.isDirectory(EtcPve.NODES.resolve(node))) {
                    names.add(node);
                }
            }
            files.createDirectories(ProvingNodes.DIRECTORY);
        }
        for (String node : names) {
            files.write(entry(node), "");
        }
    }

    /** Takes a name off the list, because the next machine with that name may run an older release. A newer one adds itself. */
    public void remove(String node) throws IOException {
        files.deleteIfExists(entry(node));
    }

    /** Updates the copy. It only grows while the list is not {@link #isCurrent current}. */
    public void updateCopy() throws IOException {
        String copy = files.text(ProvingNodes.LOCAL_COPY);
        Set<String> names = new TreeSet<>();
        if (files.isDirectory(ProvingNodes.DIRECTORY)) {
            files.list(ProvingNodes.DIRECTORY).forEach(file -> names.add(String.valueOf(file.getFileName())));
        }
        if (!names.containsAll(copy.lines().toList()) && !isCurrent()) {
            names.addAll(copy.lines().toList());
        }
        String text = names.stream().map(name -> name + '\n').collect(Collectors.joining());
        if (!text.equals(copy)) {
            files.createParents(ProvingNodes.LOCAL_COPY);
            files.replace(ProvingNodes.LOCAL_COPY, text, "rw-r--r--");
        }
    }
}

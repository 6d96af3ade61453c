package org.quorate.management.keys;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.host.AuthorizedKeysCopy;
import org.quorate.host.StandardPaths;
import org.quorate.management.OperatorConsole;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.spi.FileAccess;

/**
 * The ssh keys that a machine kept when it stopped following its cluster's list, by {@code pvecm leave}, by the removal of the package,
 * or because root's link to the list was replaced. The cluster may revoke them meanwhile, so the machine must not bring them back.
 */
public final class InheritedSshKeys {
    /** Its first line is the name of the cluster, and the list follows. The package's prerm writes it too. */
    private static final Path FILE = StandardPaths.PMXCFS_STATE.resolve("inherited-keys");

    /** pmxcfs writes this list. The operator may have replaced the link on purpose, so only a command restores it. */
    private static final Path UNLINKED = StandardPaths.PMXCFS_STATE.resolve(AuthorizedKeysCopy.UNLINKED);

    private final ManagedHost managedHost;
    private final FileAccess files;

    public InheritedSshKeys(ManagedHost managedHost) {
        this.managedHost = managedHost;
        this.files = managedHost.files();
    }

    /** Records the current list of the cluster, if this machine is in one. */
    public void record() throws IOException {
        if (managedHost.etcPve().isInCluster()) {
            files.replace(FILE, clusterName() + '\n' + files.text(SshKeys.SHARED), "rw-------");
        }
    }

    /** Returns whether the machine is a member again, so that {@link #settle} has work to do. */
    public boolean canSettle() throws IOException {
        return files.exists(FILE)
                && managedHost.etcPve().isInCluster()
                && managedHost.etcPve().isQuorate();
    }

    /** Makes root's keys follow the cluster's list again, and deletes the record. */
    public void settle(OperatorConsole operator) throws IOException {
        // A leave may have ended since the caller asked.
        if (canSettle()) {
            if (!files.isLink(AuthorizedKeysCopy.LINK)) {
                new SshKeys(managedHost).share("", operator);
            }
            files.delete(FILE);
        }
    }

    /**
     * Returns the lines of {@code keys} without those that came from this cluster and are no longer in its list.
     *
     * @param ownKey this machine's own key, which the cluster has removed only because the machine has left
     */
    String withoutRevoked(String keys, String ownKey, OperatorConsole operator) throws IOException {
        List<String> record = files.text(FILE).lines().toList();
        // A cluster that has lost its list has revoked nothing.
        if (!files.exists(SshKeys.SHARED)) {
            return keys;
        }
        Set<String> revoked = new LinkedHashSet<>(files.text(UNLINKED).lines().toList());
        if (!record.isEmpty() && record.getFirst().equals(clusterName())) {
            revoked.addAll(record.subList(1, record.size()));
        }
        revoked.retainAll(keys.lines().collect(Collectors.toSet()));
        files.text(SshKeys.SHARED).lines().forEach(revoked::remove);
        revoked.removeIf(line -> line.isBlank() || line.startsWith("#") || line.equals(ownKey));
        revoked.forEach(
                line -> operator.warn("the cluster has revoked this ssh key, so it no longer works here: " + line));
        return keys.lines().filter(line -> !revoked.contains(line)).collect(Collectors.joining("\n"));
    }

    /** Forgets that the link was replaced, because it is back, or because its list is about to be replaced by another cluster's. */
    public void forgetUnlinking() throws IOException {
        files.deleteIfExists(UNLINKED);
    }

    private String clusterName() throws IOException {
        return managedHost.etcPve().conf().totem("cluster_name", "");
    }
}

package org.quorate.management.change;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.base.IpAddress;
import org.quorate.ha.store.PveStore;
import org.quorate.host.StandardPaths;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.conf.NodelistEntry;
import org.quorate.management.ha.HaManagerUnits;
import org.quorate.management.ha.HaNodeReferences;
import org.quorate.management.ha.HaPreconditions;
import org.quorate.management.host.CorosyncConfTransaction;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.LocalOperationLock;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.host.QuorateNodes;
import org.quorate.management.keys.NodeFileGenerator;
import org.quorate.management.keys.SshKeys;
import org.quorate.management.rolling.state.RollingFile;
import org.quorate.management.spi.FileAccess;

/**
 * Implements {@code pvecm rename}, which renames the node that it runs on. Running the command again continues an
 * interrupted rename.
 */
public final class NodeRename {
    /** A file that holds the old name until the rename is complete. */
    private static final Path FORMER = StandardPaths.PMXCFS_STATE.resolve("renamed-from");

    private final ManagedHost managedHost;
    private final FileAccess files;
    private final EtcPve etcPve;

    public NodeRename(ManagedHost managedHost) {
        this.managedHost = managedHost;
        this.files = managedHost.files();
        this.etcPve = managedHost.etcPve();
    }

    /** Returns whether a rename was interrupted. The HA manager then stays stopped, because the node's name is not settled. */
    public boolean isUnfinished() throws IOException {
        return files.exists(FORMER);
    }

    public void run(String name, OperatorConsole operator) throws IOException {
        try (FileAccess.Lock _ = LocalOperationLock.take(managedHost, operator)) {
            boolean isBegun = isUnfinished() && name.equals(managedHost.name());
            String old = isBegun ? files.text(FORMER) : managedHost.name();
            HaManagerUnits manager = new HaManagerUnits(managedHost);
            if (isBegun) {
                manager.stop(operator);
            }
            if (!isBegun || etcPve.requireCluster().node(old).isPresent()) {

                if (isBegun) {
                    setHostName(old);
                }
                RollingFile.requireNone(managedHost);
                requirePossible(old, name, operator);
                manager.stop(operator);

                // The master may have placed a service here meanwhile.
                // After a refusal, quorate-api starts the manager again.
                new HaPreconditions(managedHost).requireEvacuated(old);
                renameInRing(old, name, operator);
            }
            moveFiles(old, name, operator);
            managedHost.programs().must("systemctl", "restart", "pve-cluster");
            etcPve.awaitWritable();
            manager.resume();
            new NodeFileGenerator(managedHost).update(true, "", operator);
            new SshKeys(managedHost).forgetFormerName(old, operator);
            etcPve.sync();
            files.delete(FORMER);
            operator.print("node '" + old + "' is now '" + name
                    + "'. Other files that refer to the old name, such as storage.cfg, were not changed.");
        }
    }

    private void moveFiles(String old, String name, OperatorConsole operator) throws IOException {
        // After a reboot in the middle of a rename, the manager has already reported under the new name.
        if (files.exists(EtcPve.ROOT.resolve(PveStore.lrmStatusPath(name)))) {
            files.deleteIfExists(EtcPve.ROOT.resolve(PveStore.lrmStatusPath(old)));
        }
        // Once the certificate is under the new name, the other nodes would send a ticket to whoever presents it.
        QuorateNodes.add(managedHost);
        files.deleteIfExists(QuorateNodes.entry(old));
        operator.print("moving " + EtcPve.NODES.resolve(old) + " to " + EtcPve.NODES.resolve(name));
        etcPve.moveAll(EtcPve.NODES.resolve(old), EtcPve.NODES.resolve(name));
        new HaNodeReferences(managedHost, operator).rename(old, name);
    }

    private void requirePossible(String old, String name, OperatorConsole operator) throws IOException {
        EditableCorosyncConf before = etcPve.requireCluster();
        // After a reboot in the middle of a rename, this machine's own daemons have created the directory.
        boolean isResumed =
                isUnfinished() && etcPve.guests(EtcPve.NODES.resolve(name)).isEmpty();
        if (before.node(name).isPresent() || (!isResumed && files.exists(EtcPve.NODES.resolve(name)))) {
            throw new OperationException(
                    "the name '" + name + "' already exists in corosync.conf or in " + EtcPve.NODES);
        }
        NodelistEntry _ = before.requiredNode(old);
        IpAddress address = managedHost.addressOf(name).orElse(null);
        if (address == null || managedHost.interfaceWith(address).isEmpty()) {
            throw new OperationException(
                    "the name '" + name + "' does not resolve to this machine\n" + managedHost.hostsAdvice(name));
        }
        etcPve.requireCurrentFiles();
        new ConfigRolloutVerifier(managedHost).requireOnline(before);
        new HaPreconditions(managedHost).requireEvacuated(old);
        new HaNodeReferences(managedHost, operator).requireRenamable(old, name);
    }

    private void renameInRing(String old, String name, OperatorConsole operator) throws IOException {
        EditableCorosyncConf before = etcPve.requireCluster();
        try (CorosyncConfTransaction change = CorosyncConfTransaction.begin(managedHost, operator)) {
            files.replace(FORMER, old, "rw-------");
            try {
                // corosync finds its own entry in corosync.conf by the host name.
                setHostName(name);
                new ConfigRolloutVerifier(managedHost)
                        .require(change.publish(conf -> conf.rename(old, name)), before.links());
            } catch (IOException e) {
                managedHost.threads().clearInterrupt();
                operator.warn(OperationException.of(e).text());
                setHostName(old);
                if (etcPve.conf().node(name).isPresent()) {
                    change.publish(conf -> conf.rename(name, old));
                }
                files.delete(FORMER);
                throw new OperationException("the rename was rolled back; the node has its old name again");
            }
        }
    }

    /** Sets the host name and keeps its domain, if it has one. */
    private void setHostName(String name) throws IOException {
        Path file = Path.of("/etc/hostname");
        Matcher domain = Pattern.compile("(?m)^[\\w-]+(\\.\\S+)").matcher(files.text(file));
        String whole = name + (domain.find() ? domain.group(1) : "");
        files.replace(file, whole + '\n', "rw-r--r--");
        managedHost.programs().must("hostname", whole);
    }
}

package org.quorate.management.change;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.base.IpAddress;
import org.quorate.host.StandardPaths;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.conf.ClusterConf;
import org.quorate.management.conf.ListedNode;
import org.quorate.management.host.ConfChange;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.Machine;
import org.quorate.management.host.MachineLock;
import org.quorate.management.keys.NodeFiles;
import org.quorate.management.keys.SshKeys;
import org.quorate.management.spi.FileAccess;

/**
 * Implements {@code pvecm rename}, which renames the node that it runs on. Running the command again continues an
 * interrupted rename.
 */
public final class Renaming {
    /** A file that holds the old name until the rename is complete. */
    private static final Path FORMER = StandardPaths.PMXCFS_STATE.resolve("renamed-from");

    private static final int START_SECONDS = 60;

    private final Machine machine;
    private final FileAccess files;
    private final EtcPve etcPve;

    public Renaming(Machine machine) {
        this.machine = machine;
        this.files = machine.files();
        this.etcPve = machine.etcPve();
    }

    public void run(String name, Operator operator) throws IOException {
        try (FileAccess.Lock _ = MachineLock.take(machine, operator)) {
            boolean isBegun = files.exists(FORMER) && name.equals(machine.name());
            String old = isBegun ? files.text(FORMER) : machine.name();
            if (!isBegun || etcPve.requireCluster().node(old).isPresent()) {
                if (isBegun) {
                    setHostName(old);
                }
                renameInRing(old, name, operator);
            }
            operator.tell("moving " + EtcPve.NODES.resolve(old) + " to " + EtcPve.NODES.resolve(name));
            etcPve.moveAll(EtcPve.NODES.resolve(old), EtcPve.NODES.resolve(name));
            machine.programs().must("systemctl", "restart", "pve-cluster");
            etcPve.awaitWritable(START_SECONDS);
            new NodeFiles(machine).update(true, "", operator);
            new SshKeys(machine).forgetFormerName(old, operator);
            files.delete(FORMER);
            operator.tell("node '" + old + "' is now '" + name
                    + "'. Files that refer to the old name, such as storage.cfg and HA rules, were not changed.");
        }
    }

    private void renameInRing(String old, String name, Operator operator) throws IOException {
        ClusterConf before = etcPve.requireCluster();
        if (before.node(name).isPresent() || files.exists(EtcPve.NODES.resolve(name))) {
            throw new Refusal("the name '" + name + "' already exists in corosync.conf or in " + EtcPve.NODES);
        }
        ListedNode _ = before.requiredNode(old);
        IpAddress address = machine.addressOf(name).orElse(null);
        if (address == null || machine.interfaceWith(address).isEmpty()) {
            throw new Refusal("the name '" + name + "' does not resolve to this machine\n" + machine.hostsAdvice(name));
        }
        new EveryNode(machine).requireOnline(before);
        try (ConfChange change = ConfChange.begin(machine, operator)) {
            files.replace(FORMER, old, "rw-------");
            try {
                // corosync finds its own entry in corosync.conf by the host name.
                setHostName(name);
                new EveryNode(machine).require(change.publish(conf -> conf.rename(old, name)), before.links());
            } catch (IOException e) {
                machine.threads().clearInterrupt();
                operator.warn(Refusal.of(e).text());
                setHostName(old);
                if (etcPve.conf().node(name).isPresent()) {
                    change.publish(conf -> conf.rename(name, old));
                }
                files.delete(FORMER);
                throw new Refusal("the rename was rolled back; the node has its old name again");
            }
        }
    }

    /** Sets the host name and keeps its domain, if it has one. */
    private void setHostName(String name) throws IOException {
        Path file = Path.of("/etc/hostname");
        Matcher domain = Pattern.compile("(?m)^[\\w-]+(\\.\\S+)").matcher(files.text(file));
        String whole = name + (domain.find() ? domain.group(1) : "");
        files.replace(file, whole + '\n', "rw-r--r--");
        machine.programs().must("hostname", whole);
    }
}

package org.quorate.management.change;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.base.IpAddress;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.conf.ClusterConf;
import org.quorate.management.conf.ListedNode;
import org.quorate.management.host.ConfChange;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.FileTrees;
import org.quorate.management.host.MachineLock;
import org.quorate.management.host.Programs;
import org.quorate.management.host.ThisMachine;
import org.quorate.management.keys.NodeFiles;
import org.quorate.management.keys.SshKeys;
import org.quorate.posix.file.ExclusiveLock;

/** {@code pvecm rename}: of the node on which it runs. One that was broken off goes on when it is run again. */
public final class Renaming {
    /** Has the old name until all is done. */
    private static final Path FORMER = ThisMachine.STATE.resolve("renamed-from");

    private static final int START_SECONDS = 60;

    private Renaming() {}

    public static void run(String name, Operator operator) throws IOException {
        try (ExclusiveLock _ = MachineLock.take(operator)) {
            boolean isBegun = Files.exists(FORMER) && name.equals(ThisMachine.name());
            String old = isBegun ? FileTrees.text(FORMER) : ThisMachine.name();
            if (!isBegun || EtcPve.requireCluster().node(old).isPresent()) {
                if (isBegun) {
                    setHostName(old);
                }
                renameInRing(old, name, operator);
            }
            operator.tell("moving " + EtcPve.NODES.resolve(old) + " to " + EtcPve.NODES.resolve(name));
            EtcPve.moveAll(EtcPve.NODES.resolve(old), EtcPve.NODES.resolve(name));
            Programs.must("systemctl", "restart", "pve-cluster");
            EtcPve.awaitWritable(START_SECONDS);
            NodeFiles.update(true, "", operator);
            new SshKeys(operator).forgetFormerName(old);
            Files.delete(FORMER);
            operator.tell("node '" + old + "' is '" + name
                    + "' now. Files that name it, such as storage.cfg and HA rules, are not changed.");
        }
    }

    private static void renameInRing(String old, String name, Operator operator) throws IOException {
        ClusterConf before = EtcPve.requireCluster();
        if (before.node(name).isPresent() || Files.exists(EtcPve.NODES.resolve(name))) {
            throw new Refusal("the name '" + name + "' is in corosync.conf or in " + EtcPve.NODES + " already");
        }
        ListedNode _ = before.requiredNode(old);
        IpAddress address = ThisMachine.addressOf(name).orElse(null);
        if (address == null || ThisMachine.interfaceWith(address).isEmpty()) {
            throw new Refusal(
                    "the name '" + name + "' does not resolve to this machine\n" + ThisMachine.hostsAdvice(name));
        }
        EveryNode.requireOnline(before);
        try (ConfChange change = ConfChange.begin(operator)) {
            FileTrees.replace(FORMER, old, "rw-------");
            try {
                // the engine finds itself in the file by the machine's name
                setHostName(name);
                EveryNode.require(change.publish(conf -> conf.rename(old, name)), before.links());
            } catch (IOException e) {
                boolean _ = Thread.interrupted();
                operator.warn(Refusal.of(e).text());
                setHostName(old);
                if (EtcPve.conf().node(name).isPresent()) {
                    change.publish(conf -> conf.rename(name, old));
                }
                Files.delete(FORMER);
                throw new Refusal("the node has its old name again");
            }
        }
    }

    /** A domain behind it stays. */
    private static void setHostName(String name) throws IOException {
        Path file = Path.of("/etc/hostname");
        Matcher domain = Pattern.compile("(?m)^[\\w-]+(\\.\\S+)").matcher(FileTrees.text(file));
        String whole = name + (domain.find() ? domain.group(1) : "");
        FileTrees.replace(file, whole + '\n', "rw-r--r--");
        Programs.must("hostname", whole);
    }
}

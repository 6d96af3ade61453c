package org.quorate.management.change;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.quorate.config.ClusterConfiguration;
import org.quorate.host.StandardPaths;
import org.quorate.management.Given;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.Signature;
import org.quorate.management.ValueFormat;
import org.quorate.management.conf.ClusterConf;
import org.quorate.management.conf.ListedNode;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.Machine;
import org.quorate.management.host.MachineLock;
import org.quorate.management.keys.Certificates;
import org.quorate.management.keys.Secrets;
import org.quorate.management.keys.SshKeys;
import org.quorate.management.keys.StagedAuthkey;
import org.quorate.management.spi.FileAccess;

/**
 * Implements {@code pvecm create} (spec 70 §1.3). The steps that can fail come before corosync.conf is written, because
 * that file turns the machine into a cluster.
 */
public final class Creation {
    public static final Signature PARAMETERS = Signature.ofNode(1)
            .required("clustername", ValueFormat.NODE.upTo(15))
            .optional("token-coefficient", ValueFormat.atLeast(0));

    private static final int TOKEN_COEFFICIENT_MS = 125;
    private static final int START_SECONDS = 60;

    private final Machine machine;
    private final FileAccess files;
    private final EtcPve etcPve;

    public Creation(Machine machine) {
        this.machine = machine;
        this.files = machine.files();
        this.etcPve = machine.etcPve();
    }

    public void requireNoCluster() throws IOException {
        if (etcPve.isInCluster()) {
            throw new Refusal("cluster config '" + EtcPve.COROSYNC_CONF + "' already exists");
        }
    }

    public void run(Given given, Operator operator) throws IOException {
        try (FileAccess.Lock _ = MachineLock.take(machine, operator)) {
            if (isUnfinished(given)) {
                start(etcPve.conf(), operator);
                return;
            }
            requireNoCluster();
            if (files.exists(StandardPaths.COROSYNC_CONF)) {
                throw new Refusal(StandardPaths.COROSYNC_CONF
                        + " is left over from a previous cluster; run 'pvecm leave' to remove it");
            }
            List<String> errors = machine.addressErrors(given.addresses(), operator);
            if (!errors.isEmpty()) {
                throw new Refusal(String.join("\n", errors));
            }
            ClusterConf conf = conf(given, machine.name(), machine.address().toString());
            operator.advise("A two-node cluster becomes read-only when either node is down. Plan for three votes:"
                    + " a small machine can provide the third as a QDevice.");
            SshKeys ssh = new SshKeys(machine);
            ssh.permitRootLogin(operator);
            ssh.share("", operator);
            new Certificates(machine).update(false, operator);
            ssh.shareKnownHosts();
            if (!files.exists(StandardPaths.AUTHKEY)) {
                makeKey(StandardPaths.AUTHKEY, operator);
            }
            ClusterConfiguration _ = machine.configuration(conf);
            operator.tell("Writing corosync config to " + EtcPve.COROSYNC_CONF);
            etcPve.write(EtcPve.COROSYNC_CONF, conf.toBytes());
            start(conf, operator);
        }
    }

    /** Returns whether the same command has written corosync.conf already, but has not started corosync. */
    private boolean isUnfinished(Given given) throws IOException {
        return etcPve.isInCluster()
                && !machine.ring().isRunning()
                && etcPve.conf().version() == 1
                && Arrays.equals(
                        files.bytes(EtcPve.COROSYNC_CONF),
                        conf(given, machine.name(), machine.address().toString())
                                .toBytes());
    }

    private void start(ClusterConf conf, Operator operator) throws IOException {
        // pmxcfs also copies the file there, but possibly only after systemd has checked that it exists.
        files.replace(StandardPaths.COROSYNC_CONF, conf.toBytes(), "rw-r--r--");
        operator.tell("Restart corosync and cluster filesystem");
        machine.programs().must("systemctl", "restart", "pve-cluster", "corosync");
        etcPve.awaitWritable(START_SECONDS);
    }

    /**
     * Returns the corosync.conf of the new cluster.
     *
     * @param address the address of link 0, used if no link is given
     */
    static ClusterConf conf(Given given, String name, String address) throws Refusal {
        Given links = given.links().isEmpty() ? Signature.NONE.withLinks().check(Map.of("link0", address)) : given;
        return ClusterConf.create(
                given.text("clustername"),
                new ListedNode(name, given.number("nodeid", 1), given.number("votes", 1), links.addresses()),
                links.links(),
                given.number("token-coefficient", TOKEN_COEFFICIENT_MS));
    }

    /** Generates an authkey, as {@code pvecm keygen} does. */
    public void makeKey(Path file, Operator operator) throws IOException {
        if (files.exists(file)) {
            throw new Refusal("key file '" + file + "' already exists");
        }
        operator.tell("Corosync Cluster Engine Authentication key generator.\nGathering " + 8 * StagedAuthkey.KEY_BYTES
                + " bits for key from /dev/urandom.");
        files.createParents(file);
        files.replace(file, Secrets.random(machine.random(), StagedAuthkey.KEY_BYTES), "r--------");
        operator.tell("Writing corosync key to " + file + '.');
    }
}

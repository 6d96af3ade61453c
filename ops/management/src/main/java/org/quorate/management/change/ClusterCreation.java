package org.quorate.management.change;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.quorate.config.ClusterConfiguration;
import org.quorate.host.ApiSettings;
import org.quorate.host.StandardPaths;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ParameterFormat;
import org.quorate.management.ParameterSchema;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.conf.NodelistEntry;
import org.quorate.management.ha.HaManagerUnits;
import org.quorate.management.ha.HaPreconditions;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.LocalOperationLock;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.keys.ClusterCertificates;
import org.quorate.management.keys.Secrets;
import org.quorate.management.keys.SshKeys;
import org.quorate.management.keys.StagedAuthkey;
import org.quorate.management.spi.FileAccess;

/**
 * Implements {@code pvecm create} (spec 70 §1.3). The steps that can fail come before corosync.conf is written, because
 * that file turns the machine into a cluster.
 */
public final class ClusterCreation {
    public static final ParameterSchema PARAMETERS = ParameterSchema.ofNode(1)
            .required("clustername", ParameterFormat.NODE.upTo(15))
            .optional("token-coefficient", ParameterFormat.atLeast(0));

    private static final int TOKEN_COEFFICIENT_MS = 125;

    private final ManagedHost managedHost;
    private final FileAccess files;
    private final EtcPve etcPve;

    public ClusterCreation(ManagedHost managedHost) {
        this.managedHost = managedHost;
        this.files = managedHost.files();
        this.etcPve = managedHost.etcPve();
    }

    public void requireNoCluster() throws IOException {
        if (etcPve.isInCluster()) {
            throw new OperationException("cluster config '" + EtcPve.COROSYNC_CONF + "' already exists");
        }
    }

    public void run(ValidatedParameters parameters, OperatorConsole operator) throws IOException {
        try (FileAccess.Lock _ = LocalOperationLock.take(managedHost, operator)) {
            if (isUnfinished(parameters)) {
                start(etcPve.conf(), operator);
                return;
            }
            requireNoCluster();
            if (files.exists(StandardPaths.COROSYNC_CONF)) {
                throw new OperationException(StandardPaths.COROSYNC_CONF
                        + " is left over from a previous cluster; run 'pvecm leave' to remove it");
            }
            List<String> errors = managedHost.addressErrors(parameters.addresses(), operator);
            if (!errors.isEmpty()) {
                throw new OperationException(String.join("\n", errors));
            }
            EditableCorosyncConf conf =
                    conf(parameters, managedHost.name(), managedHost.address().toString());
            HaPreconditions ha = new HaPreconditions(managedHost);
            ha.requireFixedAddresses(conf.nodes().getFirst().addresses().values());
            operator.advise("A two-node cluster becomes read-only when either node is down. Plan for three votes:"
                    + " a small machine can provide the third as a QDevice.");
            // The node's certificate depends on these settings, so an error in them must come before the first change.
            ApiSettings _ = managedHost.apiSettings();
            SshKeys ssh = new SshKeys(managedHost);
            ssh.checkRootLogin(operator);
            ssh.share("", operator);
            new ClusterCertificates(managedHost).update(false, conf, operator);
            ssh.shareKnownHosts();
            if (!operator.wantsClassic()) {
                ssh.publishHostKey();
            }
            if (!files.exists(StandardPaths.AUTHKEY)) {
                makeKey(StandardPaths.AUTHKEY, operator);
            }
            ClusterConfiguration _ = managedHost.configuration(conf);
            if (ha.isInUse()) {
                // The services run on. With an open watchdog, a corosync that fails to start would reset the node.
                new HaManagerUnits(managedHost).stop(operator);
            }
            operator.print("Writing corosync config to " + EtcPve.COROSYNC_CONF);
            etcPve.write(EtcPve.COROSYNC_CONF, conf.toBytes());
            etcPve.sync();
            start(conf, operator);
        }
    }

    /** Returns whether the same command has written corosync.conf already, but has not started corosync. */
    private boolean isUnfinished(ValidatedParameters parameters) throws IOException {
        return etcPve.isInCluster()
                && !managedHost.ring().isRunning()
                && etcPve.conf().version() == 1
                && Arrays.equals(
                        files.bytes(EtcPve.COROSYNC_CONF),
                        conf(
                                        parameters,
                                        managedHost.name(),
                                        managedHost.address().toString())
                                .toBytes());
    }

    private void start(EditableCorosyncConf conf, OperatorConsole operator) throws IOException {
        // pmxcfs also copies the file there, but possibly only after systemd has checked that it exists.
        files.replace(StandardPaths.COROSYNC_CONF, conf.toBytes(), "rw-r--r--");
        operator.print("Restart corosync and cluster filesystem");
        managedHost.programs().must("systemctl", "restart", "pve-cluster", "corosync");
        etcPve.awaitWritable();
        new HaManagerUnits(managedHost).resume();
    }

    /**
     * Returns the corosync.conf of the new cluster.
     *
     * @param address the address of link 0, used if no link is given
     */
    static EditableCorosyncConf conf(ValidatedParameters parameters, String name, String address)
            throws OperationException {
        ValidatedParameters links = parameters.links().isEmpty()
                ? ParameterSchema.NONE.withLinks().check(Map.of("link0", address))
                : parameters;
        return EditableCorosyncConf.create(
                parameters.text("clustername"),
                new NodelistEntry(
                        name, parameters.number("nodeid", 1), parameters.number("votes", 1), links.addresses()),
                links.links(),
                parameters.number("token-coefficient", TOKEN_COEFFICIENT_MS));
    }

    /** Generates an authkey, as {@code pvecm keygen} does. */
    public void makeKey(Path file, OperatorConsole operator) throws IOException {
        if (files.exists(file)) {
            throw new OperationException("key file '" + file + "' already exists");
        }
        operator.print("Corosync Cluster Engine Authentication key generator.\nGathering " + 8 * StagedAuthkey.KEY_BYTES
                + " bits for key from /dev/urandom.");
        files.createParents(file);
        files.replace(file, Secrets.random(managedHost.random(), StagedAuthkey.KEY_BYTES), "r--------");
        operator.print("Writing corosync key to " + file + '.');
    }
}

package org.quorate.management.change;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.quorate.client.VoteInfo;
import org.quorate.host.StandardPaths;
import org.quorate.host.Subprocess;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ParameterFormat;
import org.quorate.management.ParameterSchema;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.conf.NodelistEntry;
import org.quorate.management.ha.HaAbsentNodes;
import org.quorate.management.ha.HaPreconditions;
import org.quorate.management.host.CorosyncConfTransaction;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.LocalOperationLock;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.host.StaleFiles;
import org.quorate.management.keys.SshKeys;
import org.quorate.management.peer.SshPeerApi;
import org.quorate.management.rolling.state.RollingFile;
import org.quorate.management.spi.CorosyncControl;
import org.quorate.management.spi.FileAccess;
import org.quorate.management.spi.PmxcfsControl;
import org.quorate.qdevice.daemons.certificates.QdeviceCertificateStore;
import org.quorate.qdevice.daemons.certificates.QnetdInvitation;
import org.quorate.qdevice.daemons.certificates.SshCertificateSetup;
import org.quorate.qdevice.daemons.certificates.SshCertificateSetup.RemoteHost;
import org.quorate.qdevice.device.QnetdAddress;
import org.quorate.qdevice.server.QnetdSettings;

/**
 * Implements {@code pvecm qdevice setup} and {@code pvecm qdevice remove} (spec 70 §1.12; docs/operating/qdevice.md).
 */
public final class QdeviceSetup {
    public static final ParameterSchema PARAMETERS = ParameterSchema.NONE
            .required("address", ParameterFormat.IP)
            .flag("force")
            .optional("network", ParameterFormat.CIDR)
            .optional("invite", ParameterFormat.TEXT)
            .flag("second");

    /** The time that pmxcfs gets to find out, after it has gained quorum, whether its files may be stale. */
    private static final int EXCHANGE_SECONDS = 2;

    /**
     * A marker file that exists while {@link #remove} is unfinished. It lets a repeated command continue although
     * corosync.conf no longer has a QDevice.
     */
    static final Path REMOVING = StandardPaths.PMXCFS_STATE.resolve("qdevice-removing");

    /**
     * The content of {@link #REMOVING} for a QDevice that was set up with a join token. The other nodes stop such a QDevice
     * by themselves.
     */
    private static final String SHARED = "shared";

    private final ManagedHost managedHost;
    private final EtcPve etcPve;
    private final CorosyncControl corosyncControl;
    private final ValidatedParameters validatedParameters;
    private final OperatorConsole operator;
    private final EditableCorosyncConf conf;
    private final QdeviceCertificateSync share;

    public QdeviceSetup(ManagedHost managedHost, ValidatedParameters parameters, OperatorConsole operator)
            throws IOException {
        this.managedHost = managedHost;
        this.share = new QdeviceCertificateSync(managedHost);
        this.etcPve = managedHost.etcPve();
        this.corosyncControl = managedHost.ring();
        this.validatedParameters = parameters;
        this.operator = operator;
        conf = etcPve.requireCluster();
    }

    public void setUp() throws IOException {
        if (validatedParameters.isOn("second")) {
            if (!validatedParameters.has("invite") || !share.isInTree()) {
                throw new OperationException(
                        "a second qnetd server needs --invite, and the first one must also have been set up with --invite");
            }
            if (conf.hasSecondServer()) {
                throw new OperationException(
                        "a second qnetd server is already configured; 'pvecm qdevice remove' removes both");
            }
        } else if (conf.hasQuorumDevice()) {
            throw new OperationException(
                    validatedParameters.isOn("force")
                            ? "Qdevice already configured, must be removed before setting up new one!"
                            : "QDevice already configured!");
        } else if (conf.nodes().size() % 2 == 1 && !validatedParameters.isOn("force")) {
            throw new OperationException("Clusters with an odd node count are not officially supported!");
        }
        requirePlainVotes();
        try (FileAccess.Lock _ = LocalOperationLock.take(managedHost, operator)) {
            RollingFile.requireNone(managedHost);
            if (validatedParameters.has("invite")) {
                byInvitation();
            } else {
                bySsh(validatedParameters.text("address"));
            }
        }
        awaitVote();
    }

    /**
     * Rejects vote settings that are incompatible with a QDevice. Otherwise corosync or the QDevice would refuse to
     * work after the expected votes had already been raised.
     */
    private void requirePlainVotes() throws OperationException {
        for (String option :
                List.of("two_node", "last_man_standing", "auto_tie_breaker", "allow_downscale", "expected_votes")) {
            if (conf.root().sections("quorum").stream()
                    .anyMatch(quorum -> !Objects.requireNonNullElse(quorum.value(option), "0")
                            .equals("0"))) {
                throw new OperationException("quorum." + option + " cannot be used with a QDevice; remove it from "
                        + EtcPve.COROSYNC_CONF + " and restart corosync on each node");
            }
        }
        if (conf.nodes().size() == 1 || conf.nodes().stream().anyMatch(node -> node.votes() != 1)) {
            throw new OperationException("a QDevice needs at least two nodes, each with exactly one vote");
        }
    }

    private void byInvitation() throws IOException {
        if (corosyncControl.lacksQuorum()) {
            operator.advise("If the missing nodes are switched off, run 'pvecm expected "
                    + corosyncControl.members().size() + "' first.");
        }
        etcPve.requireWritable();
        QnetdInvitation invitation = invitation();
        boolean isSecond = validatedParameters.isOn("second");
        if (!isSecond && needsDeviceForQuorum()) {
            new HaPreconditions(managedHost).requireQuorumDispensable();
        }
        try (CorosyncConfTransaction change = CorosyncConfTransaction.begin(managedHost, operator)) {
            if (etcPve.conf().version() != conf.version()) {
                throw new OperationException("corosync.conf was changed in the meantime; run the command again");
            }
            // The edit is tried on a copy first, so that a rejected edit does not use up the join token.
            CorosyncConfTransaction.Edit edit = next -> next.addServer(
                    invitation.server().host(), invitation.server().port(), isSecond, "required");
            edit.apply(etcPve.conf());
            operator.print("getting the cluster's certificate from " + invitation.server());
            share.enrol(invitation, isSecond ? 1 : 0);
            operator.print("adding the QDevice to the cluster's configuration");
            change.publish(edit);
            share.follow(operator);
            // If nodes are off, quorum is lost until the vote of the QDevice counts. The lock cannot be released before
            // that.
            boolean _ = managedHost.time().waitUntil(managedHost.ringSeconds(), etcPve::isQuorate);
        }
        corosyncControl
                .absent(conf)
                .forEach(node -> operator.print(
                        "node '" + node.name() + "' is offline; it will set up its QDevice when it is back online"));
    }

    /** With an odd number of nodes the QDevice gets all votes but one, and otherwise a single vote. */
    private boolean needsDeviceForQuorum() throws OperationException {
        int nodes = conf.nodes().size();
        int absent = corosyncControl.absent(conf).size();
        return nodes % 2 == 1 ? absent > 0 : 2 * absent >= nodes;
    }

    private QnetdInvitation invitation() throws IOException {
        QnetdInvitation read = QnetdInvitation.parse(
                validatedParameters.text("invite").equals("-")
                        ? operator.password("Please paste the join token: ")
                        : validatedParameters.text("invite"));
        if (!read.cluster().equals(cluster())) {
            throw new OperationException("the join token is for cluster '" + read.cluster()
                    + "'; run 'quorate qnetd invite " + cluster() + "'");
        }
        return validatedParameters.has("address")
                ? new QnetdInvitation(
                        read.cluster(),
                        new QnetdAddress(
                                validatedParameters.text("address"),
                                read.server().port()),
                        read.authority(),
                        read.secret())
                : read;
    }

    private String cluster() {
        return conf.totem("cluster_name", "");
    }

    private void bySsh(String address) throws IOException {
        List<RemoteHost> nodes = onlineNodes("With --invite, the setup also works while nodes are offline.");
        SshPeerApi _ = SshPeerApi.login(managedHost, address);
        Path store = QdeviceCertificateStore.USUAL.store().directory();
        for (RemoteHost node : nodes) {
            if (run(node, "if test -e " + store + "; then echo yes; fi").length > 0
                    && !validatedParameters.isOn("force")) {
                throw new OperationException("QDevice certificate store already initialised, set force to delete!");
            }
            run(node, "rm -rf " + store);
        }
        SshCertificateSetup setup = new SshCertificateSetup(cluster(), RemoteHost.at(address), nodes, operator::print);
        managedHost.deviceCertificates().distribute(setup);
        setup.heading("add QDevice to cluster configuration");
        try (CorosyncConfTransaction change = CorosyncConfTransaction.begin(managedHost, operator)) {
            change.publish(next -> {
                next.addServer(address, QnetdSettings.PORT, false, "on");
                share.dropFromTree();
            });
        }
        for (RemoteHost node : nodes) {
            setup.heading("start and enable corosync qdevice daemon on node '" + node.name() + "'...");
            run(
                    node,
                    "systemctl enable corosync-qdevice && systemctl restart corosync-qdevice && "
                            + QdeviceCertificateSync.SYNC);
        }
    }

    /** Runs a shell command on a node and returns its output. */
    private byte[] run(RemoteHost node, String line) throws IOException {
        Subprocess.ProcessResult processResult = managedHost
                .programs()
                .run(
                        new byte[0],
                        Stream.concat(node.ssh().stream(), Stream.of(line)).toList());
        if (processResult.status() != 0) {
            throw new IOException("command '" + line + "' on " + node.name() + " failed: exit code "
                    + processResult.status() + '\n' + processResult.errors());
        }
        return processResult.output();
    }

    /** Returns the nodes that are online, starting with this one. */
    private List<RemoteHost> onlineNodes(String otherWay) throws IOException {
        List<NodelistEntry> absent = corosyncControl.absent(conf);
        if (!absent.isEmpty() && !validatedParameters.isOn("others-are-off")) {
            operator.advise(otherWay);
            throw new OperationException(
                    "All nodes must be online! Node " + absent.getFirst().name() + " is offline, aborting.");
        }
        List<RemoteHost> nodes = new ArrayList<>(List.of(new RemoteHost(managedHost.name(), List.of("sh", "-c"))));
        for (NodelistEntry node : conf.nodes()) {
            if (!node.name().equals(managedHost.name()) && !absent.contains(node)) {
                nodes.add(new RemoteHost(node.name(), SshKeys.loginOn(node)));
            }
        }
        return nodes;
    }

    private void awaitVote() throws IOException {
        if (operator.wantsClassic()) {
            return;
        }
        operator.begin("waiting for the QDevice's vote...");
        boolean votes = managedHost
                .time()
                .waitUntil(managedHost.ringSeconds(), () -> withoutVote().isEmpty());
        operator.print(votes ? "OK" : "");
        if (!votes) {
            throw new OperationException("the QDevice is set up, but does not vote on nodes " + withoutVote()
                    + "; run 'journalctl -u corosync-qdevice -u quorate-api' on those nodes to see why."
                    + " Is corosync-qnetd running, and is its TCP port open?");
        }
    }

    private List<Integer> withoutVote() throws OperationException {
        return corosyncControl.memberVotes().stream()
                .filter(node -> !node.flags().contains(VoteInfo.Flag.DEVICE_CAST_VOTE))
                .map(VoteInfo::nodeId)
                .toList();
    }

    public void remove() throws IOException {
        if (!conf.hasQuorumDevice() && !managedHost.files().exists(REMOVING)) {
            throw new OperationException("No QDevice configured!");
        }
        if (conf.nodes().size() == 2 && new HaAbsentNodes(managedHost).needsConfirmations()) {
            operator.advise("note: without a QDevice, the HA services of two nodes do not fail over by themselves");
        }
        List<RemoteHost> nodes =
                onlineNodes("If you have verified that the missing nodes are switched off, pass --others-are-off.");
        try (FileAccess.Lock _ = LocalOperationLock.take(managedHost, operator)) {
            RollingFile.requireNone(managedHost);
            boolean needsFewerVotes = 2 * nodes.size() <= conf.nodes().size();
            if (conf.hasQuorumDevice()) {
                managedHost.files().replace(REMOVING, share.isInTree() ? SHARED : "", "rw-------");
                if (validatedParameters.isOn("others-are-off")) {
                    standInForDevice();
                    // Without the QDevice these nodes may be a minority, which keeps its HA services only if the others
                    // are known to be off.
                    new HaAbsentNodes(managedHost)
                            .confirmOff(
                                    conf.nodes().stream()
                                            .filter(node -> nodes.stream()
                                                    .noneMatch(online ->
                                                            online.name().equals(node.name())))
                                            .toList(),
                                    operator);
                }
            } else if (needsFewerVotes) {
                new ExpectedVotesOverride(managedHost).set(nodes.size(), true, operator);
            }
            try (CorosyncConfTransaction change = CorosyncConfTransaction.begin(managedHost, operator)) {
                if (conf.hasQuorumDevice()) {
                    if (needsFewerVotes) {
                        new ExpectedVotesOverride(managedHost).prepareForReload();
                    }
                    change.publish(EditableCorosyncConf::removeQuorumDevice);
                    if (needsFewerVotes) {
                        new ExpectedVotesOverride(managedHost).lowerAfterReload(nodes.size(), operator);
                    }
                }
                etcPve.awaitWritable();
                share.dropFromTree();
            }
            for (RemoteHost node : managedHost.files().text(REMOVING).equals(SHARED) ? nodes.subList(0, 1) : nodes) {
                run(
                        node,
                        "systemctl disable --now corosync-qdevice && rm -rf " + QdeviceCertificateSync.HOME + " && "
                                + QdeviceCertificateSync.SYNC);
            }
            etcPve.syncIfPossible();
            managedHost.files().delete(REMOVING);
        }
        operator.print("\nRemoved Qdevice.");
    }

    /**
     * Gives this node the votes that are missing for quorum, until the next version of corosync.conf is loaded. This is
     * needed because the votes of a QDevice stay expected even when it does not cast them.
     */
    private void standInForDevice() throws IOException {
        VoteInfo own = corosyncControl.votes();
        List<NodelistEntry> absent = corosyncControl.absent(conf);
        // pmxcfs cannot tell raised votes from real ones, and must know before it applies a change with them.
        boolean isForced = !absent.isEmpty()
                && absent.size() == conf.nodes().size() - 1
                && !own.flags().contains(VoteInfo.Flag.DEVICE_CAST_VOTE)
                && markQuorumForced();
        if (own.totalVotes() < own.quorum()) {
            corosyncControl.setVotes(own.nodeId(), own.votes() + own.quorum() - own.totalVotes());
        }
        // The first mark expires if corosync is slow.
        if (isForced
                && managedHost.time().waitUntil(managedHost.ringSeconds(), etcPve::isQuorate)
                && markQuorumForced()) {
            warnOfNewerFiles(NodelistEntry.names(absent));
        } else if (!giveUpFilesOfAbsentNodes()) {
            etcPve.requireCurrentFiles();
        }
        etcPve.awaitWritable();
    }

    /** A pmxcfs that never agrees is Proxmox's. */
    private boolean markQuorumForced() throws IOException {
        return managedHost.time().waitUntil(EXCHANGE_SECONDS, managedHost.pmxcfs()::markQuorumForced);
    }

    /**
     * Does what lowered expected votes do: nodes that are declared to be off are not awaited for their files.
     *
     * @return whether that has ended a wait
     */
    private boolean giveUpFilesOfAbsentNodes() throws IOException {
        PmxcfsControl pmxcfs = managedHost.pmxcfs();
        if (corosyncControl.absent(conf).isEmpty()
                || !managedHost
                        .time()
                        .waitUntil(
                                EXCHANGE_SECONDS, () -> !pmxcfs.awaitedNodes().isEmpty())) {
            return false;
        }
        List<PmxcfsControl.AwaitedNode> awaited = pmxcfs.awaitedNodes();
        List<Integer> running = corosyncControl.members();
        if (awaited.stream().noneMatch(node -> running.contains((int) node.id())) && pmxcfs.acceptStaleFiles()) {
            warnOfNewerFiles(StaleFiles.names(awaited));
            return true;
        }
        return false;
    }

    private void warnOfNewerFiles(String nodes) {
        operator.warn("going on without " + nodes + ", which may have newer files in " + EtcPve.ROOT);
    }
}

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
import org.quorate.management.Given;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.Signature;
import org.quorate.management.ValueFormat;
import org.quorate.management.conf.ClusterConf;
import org.quorate.management.conf.ListedNode;
import org.quorate.management.host.ConfChange;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.Machine;
import org.quorate.management.host.MachineLock;
import org.quorate.management.peer.SshPeer;
import org.quorate.management.spi.FileAccess;
import org.quorate.management.spi.Ring;
import org.quorate.qdevice.daemons.certificates.NodeStore;
import org.quorate.qdevice.daemons.certificates.QnetdInvitation;
import org.quorate.qdevice.daemons.certificates.SshSetup;
import org.quorate.qdevice.daemons.certificates.SshSetup.Remote;
import org.quorate.qdevice.device.ServerAddress;
import org.quorate.qdevice.server.ServerSettings;

/**
 * Implements {@code pvecm qdevice setup} and {@code pvecm qdevice remove} (spec 70 §1.12; docs/operating/qdevice.md).
 */
public final class DeviceSetup {
    public static final Signature PARAMETERS = Signature.NONE
            .required("address", ValueFormat.IP)
            .flag("force")
            .optional("network", ValueFormat.CIDR)
            .optional("invite", ValueFormat.TEXT)
            .flag("second");

    private static final int VOTE_SECONDS = 60;

    /**
     * A marker file that exists while {@link #remove} is unfinished. It lets a repeated command continue although
     * corosync.conf no longer has a QDevice.
     */
    static final Path REMOVING = StandardPaths.PMXCFS_STATE.resolve("qdevice-removing");

    /**
     * The content of {@link #REMOVING} for a QDevice that was set up by invitation. The other nodes stop such a QDevice
     * by themselves.
     */
    private static final String SHARED = "shared";

    private final Machine machine;
    private final EtcPve etcPve;
    private final Ring ring;
    private final Given given;
    private final Operator operator;
    private final ClusterConf conf;
    private final DeviceShare share;

    public DeviceSetup(Machine machine, Given given, Operator operator) throws IOException {
        this.machine = machine;
        this.share = new DeviceShare(machine);
        this.etcPve = machine.etcPve();
        this.ring = machine.ring();
        this.given = given;
        this.operator = operator;
        conf = etcPve.requireCluster();
    }

    public void setUp() throws IOException {
        if (given.isOn("second")) {
            if (!given.has("invite") || !share.isInTree()) {
                throw new Refusal(
                        "a second qnetd server needs --invite, and the first one must also have been set up with --invite");
            }
            if (conf.hasSecondServer()) {
                throw new Refusal("a second qnetd server is already configured; 'pvecm qdevice remove' removes both");
            }
        } else if (conf.hasQuorumDevice()) {
            throw new Refusal(
                    given.isOn("force")
                            ? "Qdevice already configured, must be removed before setting up new one!"
                            : "QDevice already configured!");
        } else if (conf.nodes().size() % 2 == 1 && !given.isOn("force")) {
            throw new Refusal("Clusters with an odd node count are not officially supported!");
        }
        requirePlainVotes();
        try (FileAccess.Lock _ = MachineLock.take(machine, operator)) {
            if (given.has("invite")) {
                byInvitation();
            } else {
                bySsh(given.text("address"));
            }
        }
        awaitVote();
    }

    /**
     * Rejects vote settings that are incompatible with a QDevice. Otherwise corosync or the QDevice would refuse to
     * work after the expected votes had already been raised.
     */
    private void requirePlainVotes() throws Refusal {
        for (String option :
                List.of("two_node", "last_man_standing", "auto_tie_breaker", "allow_downscale", "expected_votes")) {
            if (conf.root().sections("quorum").stream()
                    .anyMatch(quorum -> !Objects.requireNonNullElse(quorum.value(option), "0")
                            .equals("0"))) {
                throw new Refusal("quorum." + option + " cannot be used with a QDevice; remove it from "
                        + EtcPve.COROSYNC_CONF + " and restart corosync on each node");
            }
        }
        if (conf.nodes().size() == 1 || conf.nodes().stream().anyMatch(node -> node.votes() != 1)) {
            throw new Refusal("a QDevice needs at least two nodes, each with exactly one vote");
        }
    }

    private void byInvitation() throws IOException {
        if (ring.lacksQuorum()) {
            operator.advise("If the missing nodes are switched off, run 'pvecm expected "
                    + ring.members().size() + "' first.");
        }
        etcPve.requireQuorum();
        QnetdInvitation invitation = invitation();
        boolean isSecond = given.isOn("second");
        try (ConfChange change = ConfChange.begin(machine, operator)) {
            if (etcPve.conf().version() != conf.version()) {
                throw new Refusal("corosync.conf was changed in the meantime; run the command again");
            }
            // The edit is tried on a copy first, so that a rejected edit does not use up the invitation.
            ConfChange.Edit edit = next -> next.addServer(
                    invitation.server().host(), invitation.server().port(), isSecond, "required");
            edit.apply(etcPve.conf());
            operator.tell("getting the cluster's certificate from " + invitation.server());
            share.enrol(invitation, isSecond ? 1 : 0);
            operator.tell("adding the QDevice to the cluster's configuration");
            change.publish(edit);
            share.follow(operator);
            // If nodes are off, quorum is lost until the vote of the QDevice counts. The lock cannot be released before
            // that.
            boolean _ = machine.time().upTo(VOTE_SECONDS, etcPve::isQuorate);
        }
        ring.absent(conf)
                .forEach(node -> operator.tell(
                        "node '" + node.name() + "' is offline; it will set up its QDevice when it is back online"));
    }

    private QnetdInvitation invitation() throws IOException {
        QnetdInvitation read = QnetdInvitation.parse(
                given.text("invite").equals("-")
                        ? operator.password("Please paste the invitation: ")
                        : given.text("invite"));
        if (!read.cluster().equals(cluster())) {
            throw new Refusal("the invitation is for cluster '" + read.cluster() + "'; run 'quorate qnetd invite "
                    + cluster() + "'");
        }
        return given.has("address")
                ? new QnetdInvitation(
                        read.cluster(),
                        new ServerAddress(given.text("address"), read.server().port()),
                        read.authority(),
                        read.secret())
                : read;
    }

    private String cluster() {
        return conf.totem("cluster_name", "");
    }

    private void bySsh(String address) throws IOException {
        List<Remote> nodes = onlineNodes("With --invite, the setup also works while nodes are offline.");
        SshPeer _ = SshPeer.login(machine, address);
        Path store = NodeStore.USUAL.store().directory();
        for (Remote node : nodes) {
            if (run(node, "if test -e " + store + "; then echo yes; fi").length > 0 && !given.isOn("force")) {
                throw new Refusal("QDevice certificate store already initialised, set force to delete!");
            }
            run(node, "rm -rf " + store);
        }
        SshSetup setup = new SshSetup(cluster(), Remote.at(address), nodes, operator::tell);
        machine.deviceCertificates().distribute(setup);
        setup.heading("add QDevice to cluster configuration");
        try (ConfChange change = ConfChange.begin(machine, operator)) {
            change.publish(next -> {
                next.addServer(address, ServerSettings.PORT, false, "on");
                share.dropFromTree();
            });
        }
        for (Remote node : nodes) {
            setup.heading("start and enable corosync qdevice daemon on node '" + node.name() + "'...");
            run(node, "systemctl enable corosync-qdevice && systemctl restart corosync-qdevice");
        }
    }

    /** Runs a shell command on a node and returns its output. */
    private byte[] run(Remote node, String line) throws IOException {
        Subprocess.Ending ending = machine.programs()
                .run(
                        new byte[0],
                        Stream.concat(node.ssh().stream(), Stream.of(line)).toList());
        if (ending.status() != 0) {
            throw new IOException("command '" + line + "' on " + node.name() + " failed: exit code " + ending.status()
                    + '\n' + ending.errors());
        }
        return ending.output();
    }

    /** Returns the nodes that are online, starting with this one. */
    private List<Remote> onlineNodes(String otherWay) throws IOException {
        List<ListedNode> absent = ring.absent(conf);
        if (!absent.isEmpty() && !given.isOn("others-are-off")) {
            operator.advise(otherWay);
            throw new Refusal(
                    "All nodes must be online! Node " + absent.getFirst().name() + " is offline, aborting.");
        }
        List<Remote> nodes = new ArrayList<>(List.of(new Remote(machine.name(), List.of("sh", "-c"))));
        for (ListedNode node : conf.nodes()) {
            if (!node.name().equals(machine.name()) && !absent.contains(node)) {
                nodes.add(new Remote(
                        node.name(),
                        List.of(
                                "ssh",
                                "-oBatchMode=yes",
                                "-oConnectTimeout=10",
                                "-oHostKeyAlias=" + node.name(),
                                "-oUserKnownHostsFile="
                                        + EtcPve.NODES.resolve(node.name()).resolve("ssh_known_hosts") + ' '
                                        + EtcPve.PRIVATE.resolve("known_hosts"),
                                "-lroot",
                                "--",
                                node.addresses().firstEntry().getValue())));
            }
        }
        return nodes;
    }

    private void awaitVote() throws IOException {
        if (operator.wantsClassic()) {
            return;
        }
        operator.begin("waiting for the QDevice's vote...");
        boolean votes = machine.time().upTo(VOTE_SECONDS, () -> withoutVote().isEmpty());
        operator.tell(votes ? "OK" : "");
        if (!votes) {
            throw new Refusal("the QDevice is set up, but does not vote on nodes " + withoutVote()
                    + "; run 'journalctl -u corosync-qdevice -u quorate-api' on those nodes to see why."
                    + " Is corosync-qnetd running, and is its TCP port open?");
        }
    }

    private List<Integer> withoutVote() throws Refusal {
        return ring.memberVotes().stream()
                .filter(node -> !node.flags().contains(VoteInfo.Flag.DEVICE_CAST_VOTE))
                .map(VoteInfo::nodeId)
                .toList();
    }

    public void remove() throws IOException {
        if (!conf.hasQuorumDevice() && !machine.files().exists(REMOVING)) {
            throw new Refusal("No QDevice configured!");
        }
        List<Remote> nodes =
                onlineNodes("If you have verified that the missing nodes are switched off, pass --others-are-off.");
        try (FileAccess.Lock _ = MachineLock.take(machine, operator)) {
            boolean needsFewerVotes = 2 * nodes.size() <= conf.nodes().size();
            if (conf.hasQuorumDevice()) {
                machine.files().replace(REMOVING, share.isInTree() ? SHARED : "", "rw-------");
                if (given.isOn("others-are-off")) {
                    standInForDevice();
                }
            } else if (needsFewerVotes) {
                new ExpectedVotes(machine).set(nodes.size(), true, operator);
            }
            try (ConfChange change = ConfChange.begin(machine, operator)) {
                if (conf.hasQuorumDevice()) {
                    change.publish(ClusterConf::removeQuorumDevice);
                    if (needsFewerVotes) {
                        boolean _ = machine.time().upTo(VOTE_SECONDS, () -> !ring.isQuorate());
                        new ExpectedVotes(machine).set(nodes.size(), true, operator);
                    }
                }
                etcPve.awaitWritable(VOTE_SECONDS);
                share.dropFromTree();
            }
            for (Remote node : machine.files().text(REMOVING).equals(SHARED) ? nodes.subList(0, 1) : nodes) {
                run(node, "systemctl disable --now corosync-qdevice && rm -rf " + DeviceShare.HOME);
            }
            machine.files().delete(REMOVING);
        }
        operator.tell("\nRemoved Qdevice.");
    }

    /**
     * Gives this node the votes that are missing for quorum, until the next version of corosync.conf is loaded. This is
     * needed because the votes of a QDevice stay expected even when it does not cast them.
     */
    private void standInForDevice() throws IOException {
        VoteInfo own = ring.votes();
        if (own.totalVotes() < own.quorum()) {
            ring.setVotes(own.nodeId(), own.votes() + own.quorum() - own.totalVotes());
        }
        etcPve.awaitWritable(VOTE_SECONDS);
    }
}

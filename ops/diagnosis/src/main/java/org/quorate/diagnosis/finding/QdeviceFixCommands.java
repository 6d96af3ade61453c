package org.quorate.diagnosis.finding;

import static org.quorate.diagnosis.finding.FixSteps.change;
import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.quorate.base.IpAddress;
import org.quorate.diagnosis.fact.CertificateStoreFacts;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.QdeviceFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.SuspectFirewallRule;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.TextFormatting;

/** Suggests the repairs of a QDevice. Hosts and names in the commands come from the local node only. */
public final class QdeviceFixCommands {
    public static final FixStep REMOVE = FixSteps.pvecm(FixTool.PROXMOX, "qdevice remove");

    private static final String SETS_UP_AGAIN =
            "the QDevice's vote until the setup has finished, and all custom keys in quorum.device, such as heuristics";

    private static final String STORES = "/etc/corosync/qdevice/net";
    private static final int USUAL_PORT = 5403;

    private final DoctorCheckContext exam;
    private final RespondingNode own;
    private final CorosyncSettings written;

    public QdeviceFixCommands(DoctorCheckContext exam) {
        this.exam = exam;
        own = exam.cluster().own();
        written = own.facts().written();
    }

    private String host(int server) {
        return written.text("quorum.device.net." + (server == 0 ? "host" : "second_host"));
    }

    /** Returns the command that runs a step on a qnetd host, or none if the local corosync.conf does not name that host. */
    public FixStep onQnetd(int server, FixStep step) {
        return step.between("ssh " + TextFormatting.quoted("root@" + host(server)) + ' ', "")
                .onlyIf(!host(server).isEmpty());
    }

    /** Suggests copying the store from a node on which it works, or else a new setup. All nodes of a cluster share one key. */
    public void replaceStores(FindingBuilder finding, List<QnetdConnection> broken) {
        QnetdConnection first = broken.getFirst();
        String name = first.server() == 0 ? "nssdb" : "nssdb2";
        Optional<QnetdConnection> source = first.working(exam).stream()
                .filter(each -> hasGoodStore(each, name))
                .findFirst();
        if (source.isEmpty()) {
            setUpAgain(finding, "");
            return;
        }
        FixStep pack =
                read("tar -c -C " + STORES + ' ' + name).on(source.get().node().id());
        FixStep unpack = change("mkdir -p " + STORES + "/new && cd " + STORES
                        + " && tar -x -C new && mv -T --backup=numbered new/" + name + ' ' + name + " && rmdir new")
                .then(Systemctl.RESTART.of(SystemdUnitFacts.DEVICE));
        finding.suggestFix(
                "Copy the certificate store from " + source.get().node()
                        + ", where it works. The old store is kept as a backup.",
                FixSteps.all(broken.stream()
                        .map(each -> new FixStep.Joined(
                                "",
                                " | (",
                                ")",
                                List.of(pack, unpack.on(each.node().id()))))));
    }

    private static boolean hasGoodStore(QnetdConnection connection, String name) {
        CertificateStoreFacts store = connection.facts().store();
        return store != null
                && store.directory().equals(STORES + '/' + name)
                && store.defect().isEmpty()
                && store.identityDefect().isEmpty()
                && Objects.requireNonNull(store.own()).endsMs()
                        > connection.node().facts().takenMs();
    }

    /**
     * Suggests removing the QDevice and setting it up again. The command first does what needs a login on each qnetd
     * host, so that a refused login leaves the cluster as it is.
     *
     * @param preface sentences that come before the advice
     */
    public void setUpAgain(FindingBuilder finding, String preface) {
        RingFacts ring = own.facts().ring();
        if (own.facts().tree() == null) {
            finding.suggestFix(preface
                    + "Create the nodes' certificates again with corosync-qdevice-net-certutil, or with the tool that"
                    + " has set up the QDevice, and restart corosync-qdevice.");
            return;
        }
        if (ring == null
                || ring.members().size() < written.nodes().size()
                || !own.facts().isTreeWritable()) {
            finding.suggestFix(preface
                    + "The QDevice must be set up again, which needs all nodes and quorum. Bring the missing nodes back"
                    + " first, and run the doctor again.");
            return;
        }
        QdeviceFacts device = own.facts().device();
        List<FixStep> commands = device != null && device.invited() ? byInvitation() : bySsh();
        String words = preface + "Set up the QDevice again.";
        if (commands.isEmpty()) {
            finding.suggestFix(words + " 'pvecm help qdevice setup' describes that; remove the old one first.");
        } else {
            finding.suggestFix(
                    words
                            + " The command changes nothing unless root can log in to the qnetd host with its ssh key. A reinstalled host"
                            + " needs that key again, and has a new host key.",
                    FixSteps.all(commands.stream()).losing(SETS_UP_AGAIN));
        }
    }

    private String force() {
        return written.nodes().size() % 2 == 1 ? " --force" : "";
    }

    private static String login(String host) {
        return "ssh -o BatchMode=yes " + TextFormatting.quoted("root@" + host);
    }

    private List<FixStep> byInvitation() {
        String cluster = written.text("totem.cluster_name");
        List<FixStep> commands = new ArrayList<>();
        List<FixStep> setups = new ArrayList<>(List.of(REMOVE));
        for (int server = 0; server < (host(1).isEmpty() ? 1 : 2); server++) {
            if (!host(server).matches("\\w[\\w.:-]*") || !cluster.matches("\\w[\\w.-]*")) {
                return List.of();
            }
            String token = "token" + (server + 1);
            commands.add(FixTool.QUORATE.change(
                    token + "=$(" + login(host(server)) + " quorate qnetd invite --address " + host(server)
                            + (port(server) == USUAL_PORT ? "" : " --port " + port(server)) + ' ' + cluster + ')'));
            setups.add(FixSteps.pvecm(
                    FixTool.QUORATE,
                    "qdevice setup --invite \"$" + token + '"' + (server == 0 ? force() : " --second")));
        }
        commands.addAll(setups);
        return commands;
    }

    private long port(int server) {
        long given = written.number("quorum.device.net." + (server == 0 ? "port" : "second_port"));
        return given == 0 ? USUAL_PORT : given;
    }

    /** pvecm accepts only a numeric address, and sets up only one qnetd on the usual port this way. */
    private List<FixStep> bySsh() {
        String address = QnetdConnection.of(own).stream()
                .limit(1)
                .map(each -> each.facts().address())
                .filter(each -> !each.isEmpty())
                .findFirst()
                .orElse(host(0));
        return IpAddress.parse(address) == null || !host(1).isEmpty() || port(0) != USUAL_PORT
                ? List.of()
                : List.of(
                        read(login(address) + " true"),
                        REMOVE,
                        FixSteps.pvecm(FixTool.PROXMOX, "qdevice setup " + TextFormatting.quoted(address) + force()));
    }

    /** Returns the command that lets qnetd's TCP port pass the chain of this rule, until the firewall is reloaded. */
    public static FixStep allow(SuspectFirewallRule rule, int port) {
        String chain = FixCommandBuilder.name(rule.chain());
        return change(
                rule.family().equals(SuspectFirewallRule.IPTABLES)
                        ? "iptables-legacy -I " + chain + " -p tcp --dport " + port + " -j ACCEPT"
                        : "nft insert rule " + FixCommandBuilder.name(rule.family()) + ' '
                                + FixCommandBuilder.name(rule.table()) + ' ' + chain + " tcp dport " + port
                                + " accept");
    }
}

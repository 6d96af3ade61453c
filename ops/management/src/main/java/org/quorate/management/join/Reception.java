package org.quorate.management.join;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.config.LinkParameters;
import org.quorate.host.StandardPaths;
import org.quorate.management.Given;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.Signature;
import org.quorate.management.ValueFormat;
import org.quorate.management.conf.ClusterConf;
import org.quorate.management.conf.ListedNode;
import org.quorate.management.conf.NodeAddition;
import org.quorate.management.host.ConfChange;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.Machine;
import org.quorate.management.host.MachineLock;
import org.quorate.management.host.VoteChange;
import org.quorate.management.keys.Invitation;
import org.quorate.management.keys.Secrets;
import org.quorate.management.keys.StagedAuthkey;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.spi.FileAccess;

/** Implements the cluster's side of a join. */
public final class Reception {
    /**
     * The parameters of a staged join (see {@link Probation}). {@code guests} is a comma-separated list of guest ids.
     */
    public static final Signature PARAMETERS = NodeAddition.PARAMETERS
            .flag("replace")
            .optional("guests", ValueFormat.TEXT)
            .required("attempt", ValueFormat.NODE);

    private final Machine machine;
    private final EtcPve etcPve;
    private final Operator operator;

    public Reception(Machine machine, Operator operator) {
        this.machine = machine;
        this.etcPve = machine.etcPve();
        this.operator = operator;
    }

    /** Adds a node as Proxmox's pvecm does, so that its votes count at once (spec 70 §1.6). */
    public JsonNode addNode(Given given) throws IOException {
        etcPve.requireQuorum();
        try (FileAccess.Lock _ = MachineLock.take(machine, operator);
                ConfChange change = ConfChange.begin(machine, operator)) {
            ListedNode node = NodeAddition.plan(etcPve.conf(), given);
            requireTurn("");
            if (etcPve.conf().node(node.name()).isPresent()) {
                operator.tell("forcing overwrite of configured node '" + node.name() + "'");
            }
            etcPve.makeNodeDirectories(node.name());
            machine.logToCluster("adding node " + node.name() + " to cluster", operator);
            return welcome(change.publish(conf -> {
                conf.put(node);
                if (node.votes() == 0 && operator.wantsClassic()) {
                    conf.dropVotesKey(node.name());
                }
            }));
        }
    }

    /**
     * Checks a join without changing anything. Returns the results, the node's links with their ports, and the members
     * with which the links can be tested.
     */
    public JsonNode check(Given given) throws IOException {
        CheckTable table = new CheckTable();
        ObjectNode answer = ApiJson.object().set("checks", table.toJson());
        String here = machine.name();
        if (!etcPve.isInCluster()) {
            table.fail("cluster", here + " is not in a cluster", "run 'pvecm create NAME' on that node");
            return answer;
        }
        boolean isQuorate = etcPve.isQuorate();
        table.check(
                isQuorate,
                "quorum",
                here + (isQuorate ? " is quorate" : " has no quorum"),
                "start the missing nodes; 'pvecm status' on that node lists the members");
        if (!isQuorate) {
            return answer;
        }
        requireTurn(given.text("node"));
        try {
            checkEntry(given, table, answer);
        } catch (Refusal refusal) {
            table.fail("node list", refusal.text(), remedy(refusal.code()));
        }
        List<String> taken = etcPve.guests(EtcPve.NODES).stream()
                .map(Reception::guestId)
                .filter(Set.copyOf(List.of(given.text("guests").split(",")))::contains)
                .toList();
        if (!taken.isEmpty()) {
            table.fail(
                    "guests",
                    "the cluster has guests with the same ids: " + String.join(", ", taken),
                    "give the guests of the new node other ids");
        }
        return answer;
    }

    static String guestId(Path file) {
        return String.valueOf(file.getFileName()).replace(".conf", "");
    }

    private void checkEntry(Given given, CheckTable table, ObjectNode answer) throws IOException {
        ListedNode node = entry(given);
        ClusterConf conf = etcPve.conf();
        if (node.votes() > 0 && !given.isOn("replace")) {
            VoteChange.requireRoomForAVote(machine.ring(), conf);
        }
        conf.put(node);
        ObjectNode links = answer.putObject("links");
        for (LinkParameters link : machine.configuration(conf).knet().links()) {
            links.putObject("link" + link.link())
                    .put("address", node.addresses().get(link.link()))
                    .put("port", link.port());
        }
        table.ok("node list", node.name() + " gets id " + node.id() + ", and corosync.conf is valid with it");
        NodeAddition.frailty(conf)
                .ifPresent(frailty -> table.note(
                        "votes",
                        frailty,
                        "add another node, or use any small machine as a QDevice with 'pvecm qdevice setup'"));
        if (conf.hasQuorumDevice() && !given.isOn("replace")) {
            table.fail(
                    "votes",
                    "the cluster has a QDevice, which depends on the number of nodes",
                    "run 'pvecm qdevice remove' on a cluster node, and set it up again once the number of nodes is even");
        }
        List<ListedNode> absent = machine.ring().absent(conf);
        ArrayNode members = answer.putArray("members");
        for (ListedNode other : conf.nodes()) {
            if (!other.name().equals(node.name())) {
                ObjectNode member =
                        members.addObject().put("name", other.name()).put("online", !absent.contains(other));
                other.addresses().values().forEach(member.putArray("addresses")::add);
            }
        }
    }

    private static String remedy(Refusal.Code code) {
        return switch (code) {
            case NODE_EXISTS ->
                "give this machine another name, or use 'pvecm replace' if it is a reinstallation of that node";
            case NODE_ID_UNUSABLE -> "omit --nodeid to get the lowest free node id";
            case LINK_ADDRESSES_UNUSABLE ->
                "specify one unused address of this machine for each link of the cluster: --link0 ADDRESS ...";
            case OTHER -> "compare with " + EtcPve.COROSYNC_CONF + " of the cluster";
        };
    }

    private ListedNode entry(Given given) throws IOException {
        ClusterConf conf = etcPve.conf();
        String name = given.text("node");
        if (given.isOn("replace")) {
            ListedNode known = conf.requiredNode(name);
            if (!machine.ring().absent(conf).contains(known)) {
                throw new Refusal(
                        "the node '" + name + "' is running; switch it off permanently before you replace it");
            }
            return known;
        }
        if (abandoned(name).filter(earlier -> earlier.isWithoutVotes(conf)).isPresent()) {
            conf.remove(name);
        }
        return NodeAddition.plan(conf, given);
    }

    /** Returns an abandoned earlier join attempt of the same node, if there is one. */
    private Optional<Probation> abandoned(String name) throws IOException {
        Optional<Probation> earlier = Probation.of(machine, name);
        return earlier.isPresent() && !earlier.get().isInRing(machine) ? earlier : Optional.empty();
    }

    /** Lists the node without a vote, and returns the authkey and corosync.conf. */
    public JsonNode admit(Given given, String user) throws IOException {
        try (FileAccess.Lock _ = MachineLock.take(machine, operator);
                ConfChange change = ConfChange.begin(machine, operator)) {
            requireTurn(given.text("node"));
            ListedNode node = entry(given);
            Invitation.claim(machine, user, node.name());
            if (given.isOn("replace")) {
                machine.logToCluster("replacing node " + node.name(), operator);
                return welcome(etcPve.conf());
            }
            Optional<Probation> earlier = abandoned(node.name());
            if (earlier.isPresent()) {
                earlier.get().cancel(machine, change, operator);
            }
            machine.logToCluster("adding node " + node.name() + " to cluster", operator);
            new Probation(node.name(), node.votes(), user, given.text("attempt")).begin(machine);
            return welcome(change.publish(conf -> conf.put(node.withVotes(0))));
        }
    }

    /** Rolls back what {@link #admit} has done in this attempt, if anything. */
    public void withdraw(String attempt) throws IOException {
        try (FileAccess.Lock _ = MachineLock.take(machine, operator);
                ConfChange change = ConfChange.begin(machine, operator)) {
            Optional<Probation> probation =
                    Probation.current(machine).filter(one -> one.attempt().equals(attempt));
            if (probation.isPresent()) {
                probation.get().cancel(machine, change, operator);
            }
        }
    }

    private void requireTurn(String node) throws IOException {
        StagedAuthkey.requireNoRotation(etcPve.conf());
        Optional<Probation> other =
                Probation.current(machine).filter(probation -> !probation.node().equals(node));
        if (other.isPresent()) {
            throw new Refusal(Refusal.Kind.BUSY, "node '" + other.get().node() + "' is joining");
        }
    }

    private JsonNode welcome(ClusterConf conf) throws IOException {
        byte[] key = machine.files().bytes(StandardPaths.AUTHKEY);
        ObjectNode answer = ApiJson.object()
                .put("corosync_authkey", ApiJson.asText(key))
                .put("authkey_sha256", Secrets.sha256(key))
                .put("corosync_conf", ApiJson.asText(conf.toBytes()));
        NodeAddition.warnings(conf, machine::resolve).forEach(answer.putArray("warnings")::add);
        return answer;
    }
}

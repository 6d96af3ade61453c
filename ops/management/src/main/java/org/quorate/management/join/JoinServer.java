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
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ParameterFormat;
import org.quorate.management.ParameterSchema;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.conf.NodeAdditionPlanner;
import org.quorate.management.conf.NodelistEntry;
import org.quorate.management.ha.HaNodeReferences;
import org.quorate.management.ha.HaPreconditions;
import org.quorate.management.host.CorosyncConfTransaction;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.LocalOperationLock;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.host.QuorateNodes;
import org.quorate.management.host.StaleFiles;
import org.quorate.management.host.VoteChange;
import org.quorate.management.keys.ClusterCertificates;
import org.quorate.management.keys.JoinToken;
import org.quorate.management.keys.Secrets;
import org.quorate.management.keys.StagedAuthkey;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.rolling.state.RollingFile;
import org.quorate.management.spi.FileAccess;
import org.quorate.management.spi.PmxcfsControl;

/** Implements the cluster's side of a join. */
public final class JoinServer {
    /**
     * The parameters of a staged join (see {@link PendingJoin}). {@code guests} is a comma-separated list of guest ids.
     */
    public static final ParameterSchema PARAMETERS = NodeAdditionPlanner.PARAMETERS
            .flag("replace")
            .optional("guests", ParameterFormat.explained("Comma-separated ids.", ParameterFormat.TEXT))
            .required("attempt", ParameterFormat.NODE);

    private final ManagedHost managedHost;
    private final EtcPve etcPve;
    private final OperatorConsole operator;

    public JoinServer(ManagedHost managedHost, OperatorConsole operator) {
        this.managedHost = managedHost;
        this.etcPve = managedHost.etcPve();
        this.operator = operator;
    }

    /** Adds a node as Proxmox's pvecm does, so that its votes count at once (spec 70 §1.6). */
    public JsonNode addNode(ValidatedParameters parameters) throws IOException {
        etcPve.requireWritable();
        try (FileAccess.Lock _ = LocalOperationLock.take(managedHost, operator);
                CorosyncConfTransaction change = CorosyncConfTransaction.begin(managedHost, operator)) {
            RollingFile.requireNone(managedHost);
            NodelistEntry node = NodeAdditionPlanner.plan(etcPve.conf(), parameters);
            requireNoOtherJoin("");
            if (etcPve.conf().node(node.name()).isPresent()) {
                if (!managedHost.ring().members().contains(node.id())) {
                    new HaPreconditions(managedHost).requireReplaceable(node.name());
                }
                operator.print("forcing overwrite of configured node '" + node.name() + "'");
            }
            etcPve.makeNodeDirectories(node.name());
            managedHost.files().deleteIfExists(QuorateNodes.entry(node.name()));
            managedHost.logToCluster("adding node " + node.name() + " to cluster", operator);
            return joinResponse(change.publish(conf -> {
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
    public JsonNode check(ValidatedParameters parameters) throws IOException {
        JoinCheckReport table = new JoinCheckReport();
        ObjectNode answer = ApiJson.object().set("checks", table.toJson());
        String here = managedHost.name();
        if (!etcPve.isInCluster()) {
            table.fail("cluster", here + " is not in a cluster", "run 'pvecm create NAME' on that node");
            return answer;
        }
        boolean isQuorate = etcPve.isQuorate();
        boolean mayProceed = isQuorate || needsNoQuorum(parameters);
        table.check(
                mayProceed,
                "quorum",
                here
                        + (isQuorate
                                ? " is quorate"
                                : mayProceed ? " gets quorum with the replacement" : " has no quorum"),
                "start the missing nodes; 'pvecm status' on that node lists the members");
        if (!mayProceed) {
            return answer;
        }
        List<PmxcfsControl.AwaitedNode> awaited = managedHost.pmxcfs().awaitedNodes();
        if (isQuorate && !awaited.isEmpty()) {
            table.fail("files", "on " + here + ", " + StaleFiles.problem(awaited), StaleFiles.REMEDY);
            return answer;
        }
        // The new node needs its certificate only when it is a member, and can no longer roll back.
        if (isQuorate && new ClusterCertificates(managedHost).hasMismatchedCa()) {
            table.fail("CA", ClusterCertificates.MISMATCH_PROBLEM, ClusterCertificates.MISMATCH_REMEDY);
        }
        requireNoOtherJoin(parameters.text("node"));
        try {
            checkEntry(parameters, table, answer);
        } catch (OperationException exception) {
            table.fail("node list", exception.text(), remedy(exception.code()));
        }
        // The cluster keeps the directory of a removed node that has guests, and those are the same guests.
        List<String> taken = etcPve.guests(EtcPve.NODES).stream()
                .filter(file -> !file.startsWith(EtcPve.NODES.resolve(parameters.text("node"))))
                .map(JoinServer::guestId)
                .filter(Set.copyOf(List.of(parameters.text("guests").split(",")))::contains)
                .toList();
        if (!taken.isEmpty()) {
            table.fail(
                    "guests",
                    "the cluster has guests with the same ids: " + String.join(", ", taken),
                    "give the guests of the new node other ids");
        }
        new HaPreconditions(managedHost).managedUnits().forEach(answer.putArray("ha_units")::add);
        return answer;
    }

    private boolean needsNoQuorum(ValidatedParameters parameters) throws IOException {
        return parameters.isOn("replace") && NodeAdditionPlanner.canReplaceWithoutQuorum(etcPve.conf());
    }

    static String guestId(Path file) {
        return String.valueOf(file.getFileName()).replace(".conf", "");
    }

    private void checkEntry(ValidatedParameters parameters, JoinCheckReport table, ObjectNode answer)
            throws IOException {
        NodelistEntry node = entry(parameters);
        EditableCorosyncConf conf = etcPve.conf();
        if (node.votes() > 0 && !parameters.isOn("replace")) {
            VoteChange.requireRoomForAVote(managedHost.ring(), conf);
        }
        conf.put(node);
        ObjectNode links = answer.putObject("links");
        for (LinkParameters link : managedHost.configuration(conf).knet().links()) {
            links.putObject("link" + link.link())
                    .put("address", node.addresses().get(link.link()))
                    .put("port", link.port());
        }
        table.ok("node list", node.name() + " gets id " + node.id() + ", and corosync.conf is valid with it");
        NodeAdditionPlanner.singleFailureWarning(conf)
                .ifPresent(frailty -> table.note(
                        "votes",
                        frailty,
                        "add another node, or use any small machine as a QDevice with 'pvecm qdevice setup'"));
        if (new HaNodeReferences(managedHost, operator).hasFenceDevice(node.name())) {
            table.note(
                    "fence device",
                    node.name() + " keeps the fence device of the former machine",
                    "correct it if this is other hardware, and run 'ha-manager fence-test " + node.name()
                            + "' after the join");
        }
        if (conf.hasQuorumDevice() && !parameters.isOn("replace")) {
            table.fail(
                    "votes",
                    "the cluster has a QDevice, which depends on the number of nodes",
                    "run 'pvecm qdevice remove' on a cluster node, and set it up again once the number of nodes is even");
        }
        List<NodelistEntry> absent = managedHost.ring().absent(conf);
        ArrayNode members = answer.putArray("members");
        for (NodelistEntry other : conf.nodes()) {
            if (!other.name().equals(node.name())) {
                ObjectNode member =
                        members.addObject().put("name", other.name()).put("online", !absent.contains(other));
                other.addresses().values().forEach(member.putArray("addresses")::add);
            }
        }
    }

    private static String remedy(OperationException.Code code) {
        return switch (code) {
            case NODE_EXISTS ->
                "give this machine another name, or use 'pvecm replace' if it is a reinstallation of that node";
            case NODE_UNKNOWN ->
                "use 'pvecm add' to join as a new node, or give this machine the name of the node that it replaces";
            case NODE_ID_UNUSABLE -> "omit --nodeid to get the lowest free node id";
            case LINK_ADDRESSES_UNUSABLE ->
                "specify one unused address of this machine for each link of the cluster: --link0 ADDRESS ...";
            case HA_SERVICES -> "see 'ha-manager status' on a cluster node";
            case OTHER, HA_SERVICE_IN_ERROR, HA_RULE_EXCEEDS_NODES ->
                "compare with " + EtcPve.COROSYNC_CONF + " of the cluster";
        };
    }

    private NodelistEntry entry(ValidatedParameters parameters) throws IOException {
        EditableCorosyncConf conf = etcPve.conf();
        String name = parameters.text("node");
        if (parameters.isOn("replace")) {
            NodelistEntry known = conf.requiredNode(name);
            if (!managedHost.ring().absent(conf).contains(known)) {
                throw new OperationException(
                        "the node '" + name + "' is running; switch it off permanently before you replace it");
            }
            new HaPreconditions(managedHost).requireReplaceable(name);
            return known;
        }
        if (abandoned(name).filter(earlier -> earlier.isWithoutVotes(conf)).isPresent()) {
            conf.remove(name);
        }
        // This does not depend on 'force', with which a join token could take the votes and the addresses of a member.
        if (conf.node(name).isPresent()) {
            throw new OperationException(OperationException.Code.NODE_EXISTS, "can't add existing node '" + name + "'");
        }
        return NodeAdditionPlanner.plan(conf, parameters);
    }

    /** Returns an abandoned earlier join attempt of the same node, if there is one. */
    private Optional<PendingJoin> abandoned(String name) throws IOException {
        Optional<PendingJoin> earlier = PendingJoin.of(managedHost, name);
        return earlier.isPresent() && !earlier.get().isInRing(managedHost) ? earlier : Optional.empty();
    }

    /** Lists the node without a vote, and returns the authkey and corosync.conf. */
    public JsonNode admit(ValidatedParameters parameters, String user) throws IOException {
        // A second joining node asks every second while the first one changes the ring and the votes. If each request
        // took the lock, an interrupted mkdir or rmdir could leave it behind, and both joins would wait for it to
        // expire.
        requireNoOtherJoin(parameters.text("node"));
        if (!etcPve.isQuorate() && needsNoQuorum(parameters) && !JoinToken.isUser(user)) {
            // Nothing is written, and without quorum no other node can write.
            operator.print("replacing node " + entry(parameters).name());
            return joinResponse(etcPve.conf());
        }
        try (FileAccess.Lock _ = LocalOperationLock.take(managedHost, operator);
                CorosyncConfTransaction change = CorosyncConfTransaction.begin(managedHost, operator)) {
            requireNoOtherJoin(parameters.text("node"));
            RollingFile.requireNone(managedHost);
            NodelistEntry node = entry(parameters);
            JoinToken.claim(managedHost, user, node.name());
            if (parameters.isOn("replace")) {
                managedHost.logToCluster("replacing node " + node.name(), operator);
                return joinResponse(etcPve.conf());
            }
            Optional<PendingJoin> earlier = abandoned(node.name());
            if (earlier.isPresent()) {
                earlier.get().cancel(managedHost, change, operator);
            }
            managedHost.logToCluster("adding node " + node.name() + " to cluster", operator);
            new PendingJoin(node.name(), node.votes(), user, parameters.text("attempt")).begin(managedHost);
            return joinResponse(change.publish(conf -> conf.put(node.withVotes(0))));
        }
    }

    /** Rolls back what {@link #admit} has done in this attempt, if anything. */
    public void withdraw(String attempt) throws IOException {
        if (!etcPve.isQuorate()
                && NodeAdditionPlanner.canReplaceWithoutQuorum(etcPve.conf())
                && PendingJoin.current(managedHost).isEmpty()) {
            return;
        }
        try (FileAccess.Lock _ = LocalOperationLock.take(managedHost, operator);
                CorosyncConfTransaction change = CorosyncConfTransaction.begin(managedHost, operator)) {
            Optional<PendingJoin> probation =
                    PendingJoin.current(managedHost).filter(one -> one.attempt().equals(attempt));
            if (probation.isPresent()) {
                probation.get().cancel(managedHost, change, operator);
            }
        }
    }

    private void requireNoOtherJoin(String node) throws IOException {
        StagedAuthkey.requireNoRotation(etcPve.conf());
        Optional<PendingJoin> other = PendingJoin.current(managedHost)
                .filter(pendingJoin -> !pendingJoin.node().equals(node));
        if (other.isPresent()) {
            throw new OperationException(
                    OperationException.Kind.BUSY, "node '" + other.get().node() + "' is joining");
        }
    }

    private JsonNode joinResponse(EditableCorosyncConf conf) throws IOException {
        byte[] key = managedHost.files().bytes(StandardPaths.AUTHKEY);
        ObjectNode answer = ApiJson.object()
                .put("corosync_authkey", ApiJson.asText(key))
                .put("authkey_sha256", Secrets.sha256(key))
                .put("corosync_conf", ApiJson.asText(conf.toBytes()));
        NodeAdditionPlanner.warnings(conf, managedHost::resolve).forEach(answer.putArray("warnings")::add);
        return answer;
    }
}

package org.quorate.management.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.base.IpAddress;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ManagerStatusJson;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;
import org.quorate.ha.store.PveStore;
import org.quorate.host.StandardPaths;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ParameterFormat;
import org.quorate.management.ParameterSchema;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.change.AuthkeyRotation;
import org.quorate.management.change.CertificateUpdate;
import org.quorate.management.change.ClusterCreation;
import org.quorate.management.change.ClusterLeave;
import org.quorate.management.change.ExpectedVotesOverride;
import org.quorate.management.change.LinkChange;
import org.quorate.management.change.NodeRemoval;
import org.quorate.management.change.NodeRename;
import org.quorate.management.change.QdeviceSetup;
import org.quorate.management.change.Renumbering;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.LocalOperationLock;
import org.quorate.management.join.JoinClient;
import org.quorate.management.join.JoinServer;
import org.quorate.management.keys.CaRotation;
import org.quorate.management.keys.JoinToken;
import org.quorate.management.keys.Secrets;
import org.quorate.management.keys.SshKeys;
import org.quorate.management.peer.SshPeerApi;
import org.quorate.management.simulation.OperationScenario.Operation;
import org.quorate.management.spi.FileAccess;

/** Every operation of {@code pvecm} that changes a cluster. The machines are a to d, and clusters have two links. */
final class OperationScenarios {
    private static final String FIRST = "10.0.0.1";

    private OperationScenarios() {}

    static List<OperationScenario> all() {
        FakeCluster alone = firstMachine();
        Operation create = create();
        FakeCluster beforeB = withMachine(after(alone, create), "b", "b", 2);
        FakeCluster two = after(beforeB, add("b"));
        FakeCluster beforeC = withMachine(two, "c", "c", 3);
        FakeCluster three = after(
                beforeC,
                add("c"),
                write("b", "nodes/b/qemu-server/100.conf"),
                write("b", "nodes/b/config"),
                write("c", "nodes/c/config"));
        return Stream.of(
                        List.of(OperationScenario.of("create", alone, "", create)),
                        joins(beforeB, two, beforeC, three),
                        removals(two, three),
                        changes(three),
                        renumberings(three),
                        devices(two),
                        withHaServices(two, three))
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the joins and removals whose majorities before and after need not have a node in common. */
    static List<OperationScenario> voteChanges() {
        FakeCluster beforeB = withMachine(after(firstMachine(), create()), "b", "b", 2);
        FakeCluster beforeC = withMachine(after(beforeB, add("b")), "c", "c", 3);
        FakeCluster beforeD = withMachine(after(beforeC, add("c")), "d", "d", 4);
        return List.of(
                OperationScenario.of("add a second node with three votes", beforeB, "a", add("b", "votes", "3"))
                        .endingByItself(),
                OperationScenario.of("add a third node with five votes", beforeC, "a", add("c", "votes", "5"))
                        .endingByItself(),
                OperationScenario.of("add a fourth node", beforeD, "a", add("d"))
                        .endingByItself(),
                OperationScenario.of("add a fourth node with two votes", beforeD, "a", add("d", "votes", "2"))
                        .endingByItself(),
                OperationScenario.of("add a fourth node while one is off", switchedOff(beforeD, "c"), "a", add("d"))
                        .endingByItself(),
                OperationScenario.of(
                        "delnode of a node with most votes", after(beforeC, add("c", "votes", "5")), "c", delnode("c")),
                OperationScenario.of(
                        "delnode of a node with two of five votes",
                        after(beforeD, add("d", "votes", "2")),
                        "d",
                        delnode("d")));
    }

    static FakeCluster firstMachine() {
        FakeCluster cluster = new FakeCluster();
        FakeNode _ = cluster.addMachine("a", "a", 1);
        return cluster;
    }

    static Operation create() {
        return on(
                "a",
                (managedHost, operator) -> new ClusterCreation(managedHost)
                        .run(given("clustername", "lab", "link0", FIRST, "link1", "10.0.1.1,priority=20"), operator));
    }

    private static List<OperationScenario> joins(
            FakeCluster beforeB, FakeCluster two, FakeCluster beforeC, FakeCluster three) {
        List<JoinToken> issued = new ArrayList<>();
        FakeCluster invited = after(
                beforeC, on("a", (managedHost, _) -> issued.add(JoinToken.issue(managedHost, Duration.ofDays(7)))));
        JoinToken joinToken = issued.getFirst();
        Operation addNode = on(
                "a",
                (managedHost, operator) -> new JoinServer(managedHost, operator)
                        .addNode(given("node", "c", "link0", "10.0.0.3", "link1", "10.0.1.3")));
        FakeCluster reinstalled = withMachine(switchedOff(three, "b"), "new-b", "b", 2);
        return List.of(
                OperationScenario.of(
                                "add a second node with a guest by password",
                                after(beforeB, write("b", "nodes/b/lxc/200.conf")),
                                "a",
                                add("b", "force", "1"))
                        .endingByItself(),
                OperationScenario.of("add by join token", invited, "a", add("c", "invite", joinToken.text()))
                        .endingByItself()
                        .mayLeave(on(
                                "a",
                                (managedHost, _) ->
                                        JoinToken.claim(managedHost, JoinToken.userOf(joinToken.secret()), "c"))),
                OperationScenario.of(
                                "add --use_ssh",
                                after(beforeC, on("c", (managedHost, _) -> new SshKeys(managedHost).prepareClient())),
                                "a",
                                add("c", "use_ssh", "1"))
                        .endingByItself()
                        .mayLeave(on("c", (managedHost, _) -> SshPeerApi.login(managedHost, FIRST))),
                OperationScenario.of("add --classic", beforeC, "a", add("c", "classic", "1"))
                        .recoveredBy(cluster -> isJoined(cluster.node("c"))
                                || add("c", "classic", "1", "force", "1").run(cluster))
                        .mayLeave(
                                cluster -> addNode.run(cluster) && delnode("c").run(cluster)),
                OperationScenario.of("replace", reinstalled, "a", join("new-b", true, Map.of()))
                        .endingByItself()
                        .assertingOff("b"),
                OperationScenario.of(
                                "replace one of two without quorum",
                                withMachine(switchedOff(two, "b"), "new-b", "b", 2),
                                "a",
                                join("new-b", true, Map.of()))
                        .recoveredBy(cluster -> isJoined(cluster.node("new-b"))
                                || join("new-b", true, Map.of()).run(cluster)));
    }

    private static List<OperationScenario> removals(FakeCluster two, FakeCluster three) {
        return List.of(
                OperationScenario.of("delnode of one of three", three, "c", delnode("c")),
                OperationScenario.of("delnode of one of two", two, "b", delnode("b")),
                OperationScenario.of(
                        "delnode of a node that is off and has a guest", switchedOff(three, "b"), "c", delnode("b")),
                leave("leave as one of three", three, "c", "a"),
                leave("leave as the creator of a cluster of two", two, "a", "b"));
    }

    private static OperationScenario leave(String name, FakeCluster start, String leaver, String other) {
        Operation leave = on(leaver, (managedHost, operator) -> new ClusterLeave(managedHost).run(true, operator));
        Operation delnode = on(other, (managedHost, operator) -> new NodeRemoval(managedHost).run(leaver, operator));
        return OperationScenario.of(name, start, other, leave).recoveredBy(cluster -> {
            // Its messages name this command for a node that the cluster still lists.
            boolean hasLeft = leave.run(cluster);
            return delnode.run(cluster) && (hasLeft || leave.run(cluster));
        });
    }

    private static List<OperationScenario> changes(FakeCluster three) {
        FakeCluster named = three.copy();
        named.addName("second", named.node("b"));
        FakeCluster damaged = after(
                three,
                on("a", (managedHost, _) -> managedHost.etcPve().write(EtcPve.PRIVATE.resolve("pve-root-ca.key"), "")));
        Map<String, String> third = Map.of("a", "10.0.2.1", "b", "10.0.2.2", "c", "10.0.2.3");
        return List.of(
                OperationScenario.of("rename", named, "a", rename("b", "second")),
                OperationScenario.of("address add", three, "b", address(change -> change.add(2, third))),
                OperationScenario.of(
                        "address change", three, "b", address(change -> change.move(1, Map.of("b", "10.0.2.2")))),
                OperationScenario.of("address remove", three, "b", address(change -> change.remove(1))),
                OperationScenario.of(
                                "expected --others-are-off",
                                switchedOff(switchedOff(three, "b"), "c"),
                                "",
                                expectOneVote(true))
                        .assertingOff("b", "c"),
                OperationScenario.of("rotate authkey", three, "b", rotateAuthkey("a")),
                OperationScenario.of("rotate ca", three, "b", rotateCa()),
                OperationScenario.of("ca rotate", three, "b", caRotate()),
                OperationScenario.of("updatecerts --force", three, "", updatecerts("force", "1")),
                OperationScenario.of("updatecerts with a damaged key of the CA", damaged, "", updatecerts()));
    }

    /** The first node stays without quorum, the second brings it back, and the third completes the cluster. */
    static List<OperationScenario> renumberings(FakeCluster three) {
        String pairs = "10.0.0.1=10.9.0.1 10.0.1.1=10.9.1.1 10.0.0.2=10.9.0.2 10.0.1.2=10.9.1.2"
                + " 10.0.0.3=10.9.0.3 10.0.1.3=10.9.1.3";
        FakeCluster none = moved(three, "a", "b", "c");
        none.nodes.forEach(node -> node.put("/etc/hosts", "10.0.0.1 a\n10.0.0.2 b\n10.0.0.3 c\n"));
        // Faults spare the reconciler, so a command does its part.
        Operation publish = on("b", (managedHost, operator) -> {
            try (FileAccess.Lock _ = LocalOperationLock.take(managedHost, operator)) {
                Renumbering renumbering = new Renumbering(managedHost);
                if (renumbering.canFinish()) {
                    renumbering.finish(operator);
                }
            }
        });
        Operation second = cluster -> renumber("b", pairs).run(cluster) && publish.run(cluster);
        FakeCluster first = after(none, renumber("a", pairs));
        return List.of(
                OperationScenario.of("address renumber of the first node", none, "", renumber("a", pairs)),
                OperationScenario.of("address renumber of the second node", first, "a", second),
                OperationScenario.of(
                        "address renumber of the last node",
                        after(first, renumber("b", pairs)),
                        "b",
                        renumber("c", pairs)));
    }

    static Operation renumber(String label, String pairs) {
        return on(
                label,
                (managedHost, operator) ->
                        new Renumbering(managedHost).run(Renumbering.pairs(List.of(pairs.split(" "))), operator));
    }

    /** Returns the cluster after a cold start at which these machines have moved from 10.0.0.0/16 to 10.9.0.0/16. */
    static FakeCluster moved(FakeCluster start, String... labels) {
        FakeCluster moved = start.copy();
        moved.nodes.forEach(FakeNode::switchOff);
        for (String label : labels) {
            FakeNode node = moved.node(label);
            node.addresses = node.addresses.stream()
                    .map(old -> IpAddress.of(old.toString().replace("10.0.", "10.9.")))
                    .toList();
            moved.addName(label, node);
        }
        moved.nodes.forEach(node -> node.boot(true));
        return moved;
    }

    private static List<OperationScenario> devices(FakeCluster two) {
        Operation byInvitation = inviteDevice();
        Operation bySsh = setUpDevice("address", FakeCluster.QNETD);
        Operation removeAgain = cluster -> {
            FakeNode first = cluster.node("a");
            FakeNode second = cluster.node("b");
            if (second.corosync == null) {
                assertThat(first.run((managedHost, operator) ->
                                new ExpectedVotesOverride(managedHost).set(1, false, operator)))
                        .as("expected is refused")
                        .isFalse();
                second.put(StandardPaths.COROSYNC_CONF.toString(), first.files.content(StandardPaths.COROSYNC_CONF));
                boolean _ = second.units.systemctl(List.of("start", "corosync"));
                cluster.idle();
            }
            return removeDevice().run(cluster);
        };
        FakeCluster withDevice = after(two, byInvitation);
        FakeCluster lastNode = switchedOff(withDevice, "b");
        lastNode.isQnetdUp = false;
        return List.of(
                OperationScenario.of("qdevice setup --invite", two, "b", byInvitation),
                OperationScenario.of("qdevice setup by ssh", two, "b", bySsh).recoveredBy(cluster -> {
                    boolean _ = removeDevice().run(cluster);
                    return setUpDevice("address", FakeCluster.QNETD, "force", "1")
                            .run(cluster);
                }),
                OperationScenario.of("qdevice remove after --invite", withDevice, "b", removeDevice())
                        .recoveredBy(removeAgain),
                OperationScenario.of("qdevice remove after ssh", after(two, bySsh), "b", removeDevice())
                        .recoveredBy(removeAgain),
                OperationScenario.of(
                                "qdevice remove --others-are-off", lastNode, "", removeDevice("others-are-off", "1"))
                        .assertingOff("b"));
    }

    private static List<OperationScenario> withHaServices(FakeCluster two, FakeCluster three) {
        FakeCluster managed = withHaGuest(three, "a");
        managed.addName("second", managed.node("b"));
        FakeCluster lastNode = switchedOff(withHaGuest(after(two, inviteDevice()), "a"), "b");
        return List.of(
                OperationScenario.of("rename with HA", managed, "a", rename("b", "second")),
                OperationScenario.of("delnode with HA", managed, "b", delnode("b")),
                leave("leave with HA", managed, "c", "a"),
                OperationScenario.of(
                                "replace with HA",
                                withMachine(switchedOff(managed, "b"), "new-b", "b", 2),
                                "a",
                                replace("new-b"))
                        .endingByItself()
                        .assertingOff("b"),
                OperationScenario.of(
                                "expected --others-are-off with HA",
                                switchedOff(switchedOff(managed, "b"), "c"),
                                "",
                                expectOneVote(true))
                        .assertingOff("b", "c"),
                OperationScenario.of(
                                "qdevice remove --others-are-off with HA",
                                lastNode,
                                "",
                                removeDevice("others-are-off", "1"))
                        .interruptingQuorum()
                        .assertingOff("b"));
    }

    /** Returns a cluster whose HA manager runs vm:500 on a node. A rule, a group and a fence device name the node b. */
    static FakeCluster withHaGuest(FakeCluster start, String label) {
        ManagerStatus status = new ManagerStatus();
        status.services.put("vm:500", new ServiceEntry(ServiceState.STARTED, label, "uid"));
        return after(
                start,
                write("a", SectionFormat.RESOURCES.path(), "vm: 500\n"),
                write("a", PveStore.guestPath("vm:500", label)),
                write("a", PveStore.MANAGER_STATUS, ManagerStatusJson.format(status)),
                write("a", SectionFormat.RULES.path(), "node-affinity: near\n\tnodes a,b:2,bb\n\tresources vm:500\n"),
                write("a", SectionFormat.GROUPS.path(), "group: pair\n\tnodes a,b\n"),
                write("a", SectionFormat.FENCE_DEVICES.path(), "node: b\n\tagent fence_ipmilan\n"));
    }

    static Operation inviteDevice() {
        return cluster -> {
            String secret = HexFormat.of().formatHex(Secrets.random(cluster.random, 20));
            cluster.qnetdInvitations.add(secret);
            return setUpDevice("invite", "qnetd1/lab/" + FakeCluster.QNETD + "/5403/" + "0".repeat(64) + '/' + secret)
                    .run(cluster);
        };
    }

    static Operation rename(String label, String name) {
        return on(label, (managedHost, operator) -> new NodeRename(managedHost).run(name, operator));
    }

    static Operation replace(String label) {
        return join(label, true, Map.of());
    }

    static Operation expectOneVote(boolean othersAreOff) {
        return on(
                "a", (managedHost, operator) -> new ExpectedVotesOverride(managedHost).set(1, othersAreOff, operator));
    }

    static Operation on(String label, FakeNode.Command command) {
        return cluster -> cluster.node(label).run(command);
    }

    static Operation add(String label, String... options) {
        return cluster -> {
            Map<String, String> values = pairs(options);
            values.put("link0", cluster.node(label).addresses.get(0).toString());
            values.put("link1", cluster.node(label).addresses.get(1).toString());
            return join(label, false, values).run(cluster);
        };
    }

    static Operation join(String label, boolean replaces, Map<String, String> options) {
        return cluster -> {
            Map<String, String> values = new HashMap<>(options);
            values.put("hostname", FIRST);
            values.put("fingerprint", cluster.node("a").servedFingerprint());
            OperatorConsole operator = cluster.node(label).console(options.containsKey("classic"));
            return cluster.node(label)
                    .run((managedHost, _) -> new JoinClient(managedHost, given(values), replaces, operator).run());
        };
    }

    private static boolean isJoined(FakeNode node) {
        return node.pmxcfs.isInClusterMode() && !node.disk.containsKey("/var/lib/pve-cluster/join.json");
    }

    static Operation delnode(String name) {
        return on("a", (managedHost, operator) -> new NodeRemoval(managedHost).run(name, operator));
    }

    @FunctionalInterface
    interface LinkCommand {
        void run(LinkChange change) throws IOException;
    }

    static Operation address(LinkCommand command) {
        return on("a", (managedHost, operator) -> {
            try (FileAccess.Lock _ = LocalOperationLock.take(managedHost, operator);
                    LinkChange change = new LinkChange(managedHost, operator)) {
                command.run(change);
            }
        });
    }

    static Operation rotateAuthkey(String label) {
        return on(label, (managedHost, operator) -> new AuthkeyRotation(managedHost).run(operator));
    }

    static Operation rotateCa() {
        return on("a", (managedHost, operator) -> new CaRotation(managedHost, CaRotation.Scope.ALL_KEYS).run(operator));
    }

    static Operation caRotate() {
        return on("a", (managedHost, operator) -> new CaRotation(managedHost, CaRotation.Scope.CA_KEY).run(operator));
    }

    static Operation updatecerts(String... options) {
        return on("a", (managedHost, operator) -> new CertificateUpdate(managedHost).run(given(options), operator));
    }

    private static Operation setUpDevice(String... options) {
        return on("a", (managedHost, operator) -> new QdeviceSetup(managedHost, given(options), operator).setUp());
    }

    static Operation removeDevice(String... options) {
        return on("a", (managedHost, operator) -> new QdeviceSetup(managedHost, given(options), operator).remove());
    }

    private static Operation write(String label, String file) {
        return write(label, file, "content of " + file);
    }

    static Operation write(String label, String file, String content) {
        return on(label, (managedHost, _) -> managedHost.etcPve().write(EtcPve.ROOT.resolve(file), content));
    }

    static FakeCluster after(FakeCluster start, Operation... operations) {
        FakeCluster cluster = start.copy();
        for (Operation operation : operations) {
            assertThat(operation.run(cluster))
                    .as("%s", String.join("\n", cluster.transcript))
                    .isTrue();
            cluster.idle();
        }
        return cluster;
    }

    static FakeCluster withMachine(FakeCluster start, String label, String name, int number) {
        FakeCluster cluster = start.copy();
        FakeNode _ = cluster.addMachine(label, name, number);
        return cluster;
    }

    static FakeCluster switchedOff(FakeCluster start, String label) {
        FakeCluster cluster = start.copy();
        cluster.node(label).switchOff();
        return cluster;
    }

    private static Map<String, String> pairs(String... words) {
        Map<String, String> values = new HashMap<>();
        for (int index = 0; index < words.length; index += 2) {
            values.put(words[index], words[index + 1]);
        }
        return values;
    }

    static ValidatedParameters given(String... words) throws OperationException {
        return given(pairs(words));
    }

    private static ValidatedParameters given(Map<String, String> values) throws OperationException {
        ParameterSchema parameterSchema = ParameterSchema.NONE;
        for (String name : values.keySet()) {
            parameterSchema = parameterSchema.optional(name, ParameterFormat.TEXT);
        }
        return parameterSchema.check(values);
    }
}

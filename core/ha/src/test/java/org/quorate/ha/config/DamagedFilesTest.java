package org.quorate.ha.config;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.fake.FakeCluster;
import org.quorate.ha.fake.FakeNode;
import org.quorate.ha.spi.HaClock;
import org.quorate.ha.spi.Load;
import org.quorate.ha.spi.LoadFigures;
import org.quorate.ha.status.ServiceState;
import org.quorate.ha.store.ConfigurationReader;
import org.quorate.ha.store.PveStore;

/** Tests what the managers of a cluster do with files that people have edited. */
class DamagedFilesTest {
    private static final String WEB = "systemd:web.service";
    private static final String UNITS = SectionFormat.UNITS.path();
    private static final String RULES = SectionFormat.RULES.path();
    private static final String GUESTS = SectionFormat.RESOURCES.path();
    private static final String GOOD = "systemd: web.service\n\ton-isolation kill\n";

    private final FakeCluster cluster = FakeCluster.safe(3);
    private final List<FakeNode> nodes =
            Stream.of("n1", "n2", "n3").map(cluster::node).toList();

    static Stream<String> damagedSections() {
        return Stream.of(
                "systemd: web.service # the shop\n",
                "sytemd: web.service\n",
                "systemd web.service\n",
                "systemd: web\n",
                "  systemd: web.service\n",
                "syst",
                "systemd: web.service\n\tstate stopped\n\ton-isol",
                "systemd: web.service\n\tstate ignored\non-isolation reset\n",
                "systemd: web.service\n\tstat stopped\n",
                "systemd: web.service\n\tstate stoped\n",
                "systemd: web.service\n\tstate stopped # retired\n",
                "systemd: web.service\n\u00a0state stopped\n",
                "systemd: web.service\n\n\tstate stopped\n",
                "systemd: web.service\n\nstate: stopped\n",
                "systemd: web.service\n\nstatus: stopped\n",
                "systemd: web.service\n\t\n// retired\n\tstate stopped\n",
                "systemd: web.service\n\tstate stopped\n\tstate started\n",
                "systemd: web.service\n\tstate stopped\n\nsystemd: web.service\n",
                "systemd: db.service\nsystemd: web.service\n\tstate stopped\n",
                "# systemd: web.service\n\ton-isolation kill\n");
    }

    private void edit(String path, String text) {
        cluster.write(path, text);
        cluster.run(80);
    }

    private Resource resource(String sid) {
        return requireNonNull(cluster.store().readResources().bySid().get(sid));
    }

    private int starts() {
        return nodes.stream().mapToInt(node -> node.starts).sum();
    }

    /** Makes it look as if a master of an earlier release had run since the copies were written. */
    private void outdateCopies() {
        cluster.write("ha/last-good/term", "1\n");
    }

    private void rebootAll() {
        nodes.forEach(FakeNode::powerOff);
        nodes.forEach(FakeNode::boot);
        cluster.run(300);
    }

    @ParameterizedTest
    @MethodSource("damagedSections")
    void aRunningServiceKeepsItsMeaningAndFailsOverUnderANewMaster(String damaged) {
        edit(UNITS, GOOD);
        Resource before = resource(WEB);
        edit(UNITS, damaged);
        assertThat(starts()).isOne();
        assertThat(cluster.runningOn(WEB)).containsExactly("n1");
        assertThat(nodes).allMatch(node -> node.blocked.contains(WEB));
        assertThat(cluster.log).anyMatch(line -> line.contains("'" + WEB + "' keeps its last good configuration"));

        cluster.node("n1").powerOff();
        cluster.runUntil(() -> cluster.runningOn(WEB).equals(List.of("n2")));
        assertThat(resource(WEB)).isEqualTo(before);
        assertThat(cluster.doubleRuns).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("damagedSections")
    void withoutALastGoodMeaningARunningServiceIsHeld(String damaged) {
        edit(UNITS, GOOD);
        outdateCopies();
        cluster.write(RULES, "node-affinity: away\n\tnodes n2\n\tresources " + WEB + "\n");
        edit(UNITS, damaged);
        assertThat(cluster.runningOn(WEB)).containsExactly("n1");
        assertThat(nodes).allMatch(node -> node.blocked.contains(WEB));
        assertThat(resource(WEB).options().onIsolation()).isEqualTo(OnIsolation.RESET);

        rebootAll();
        assertThat(starts()).isOne();
        assertThat(cluster.status().services).containsOnlyKeys(WEB);
        edit(UNITS, GOOD);
        assertThat(cluster.runningOn(WEB)).containsExactly("n2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void stoppedAndNewServicesDoNotStart(boolean hasCopies) {
        cluster.add("vm:100", "n1");
        cluster.add("vm:101", "n1");
        cluster.write(GUESTS, "vm: 100\n\tstate stopped\n");
        edit(UNITS, GOOD + "\tstate stopped\n");
        if (!hasCopies) {
            outdateCopies();
        }
        cluster.write(GUESTS, "vm: 100\n\tstatus stopped\n\nvm: 101\n\tstopped\n");
        edit(UNITS, GOOD + "state stopped\n\nsystemd: db.service\n\taftr ip:192.0.2.1\n");
        rebootAll();
        assertThat(starts()).isZero();
        assertThat(cluster.status().services).containsOnlyKeys(WEB, "vm:100");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\nsystemd db.service\n\tstate stopped\n",
                "\n#systemd: db.service\n\tstate stopped\n",
                "\t\n# systemd: db.service\n\tstate stopped\n"
            })
    void linesThatCannotBelongToASectionLeaveItsFailoverAloneAfterAnUpgrade(String below) {
        edit(UNITS, GOOD);
        outdateCopies();
        edit(UNITS, GOOD + below);
        cluster.node("n1").powerOff();
        cluster.runUntil(() -> cluster.runningOn(WEB).equals(List.of("n2")));
        assertThat(cluster.log).anyMatch(line -> line.contains("ignore config line"));
        cluster.store().requestStopped(WEB);
        assertThat(cluster.read(UNITS)).contains(GOOD + "\tstate stopped\n\n" + below.stripLeading() + "\n");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNewDamagedSectionLeavesTheFailoverOfItsPrerequisiteAlone(boolean hasCopies) {
        edit(UNITS, GOOD);
        if (!hasCopies) {
            outdateCopies();
        }
        edit(UNITS, GOOD + "\nip: 192.0.2.1\n\tafter " + WEB + "\n\tinterfce eth0\n");
        cluster.node("n1").powerOff();
        cluster.run(400);
        assertThat(cluster.runningOn(WEB)).containsExactly("n2");
        assertThat(cluster.status().services).containsOnlyKeys(WEB);
    }

    @Test
    void aHeldGuestDoesNotFollowTheGroupInItsDamagedSection() {
        cluster.add("vm:100", "n1");
        edit(SectionFormat.GROUPS.path(), "group: far\n\tnodes n2\n\ntypo: x\n");
        outdateCopies();
        edit(GUESTS, "vm: 100\n\tgroup far\n\tstate ignord\n");
        assertThat(cluster.runningOn("vm:100")).containsExactly("n1");
    }

    @Test
    void aWriteKeepsTheSectionsThatWereCutOff() {
        String first = "guest: 100\n\ton-isol";
        cluster.write(SectionFormat.OPTIONS.path(), first + "ation kill\n\nguest: 101\n\ton-isolation reset\n");
        cluster.add("vm:101", "n1");
        cluster.run(40);
        edit(SectionFormat.OPTIONS.path(), first);
        cluster.store().write(cluster.store().read(SectionFormat.OPTIONS).with(ClusterOptions.EMPTY));
        assertThat(resource("vm:101").options().onIsolation()).isEqualTo(OnIsolation.RESET);
        assertThat(cluster.read(SectionFormat.OPTIONS.path())).contains("cluster: options\n\n" + first);
    }

    @Test
    void aNumberAmongTheDamagedOptionsOfTheClusterIsNoGuest() {
        cluster.add("vm:100", "n1");
        cluster.write(SectionFormat.OPTIONS.path(), "cluster: options\n\tfailover-time 100\n\tlease-in-vm 1\n");
        assertThat(resource("vm:100").options().onIsolation()).isEqualTo(OnIsolation.AUTO);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "device n1.b\n\tagent fence_apc\n\twith a\n",
                "node: n1.b\n\tagent fence_apc\n\twith a\n",
                "#device: n1.b\n\tagent fence_apc\n\twith a\n",
                "device: n1-b\n\tagent fence_apc\n\twith a\n",
                "devise: n1.b\n\tagent fence_apc\n\twith a\n",
                "device: n1.b\n\tagent fence_apc\n\twith=a\n"
            })
    void halfOfAPairOfOutletsIsNoFenceLevel(String partner) {
        cluster.write(
                SectionFormat.FENCE_DEVICES.path(),
                partner + "\ndevice: n1.a\n\tagent fence_apc\n\ndevice: n2.a\n\tagent fence_apc\n");
        Map<String, FenceTopology> topologies = cluster.store().readFenceTopologies();
        assertThat(requireNonNull(topologies.get("n1")).levels())
                .flatMap(FenceTopology.Level::missing)
                .containsExactly("b");
        assertThat(requireNonNull(topologies.get("n2")).levels())
                .flatMap(FenceTopology.Level::missing)
                .isEmpty();
    }

    @Test
    void aMistypedTypeOfRuleLeavesTheRuleAboveItAlone() {
        assertThat(SectionFormat.RULES
                        .parse(avoiding("n1", 1) + "\nnod-affinity: other\n", _ -> {})
                        .damage())
                .containsOnlyKeys("other");
    }

    @Test
    void aMistypedHeaderIsNoNewKeyOfProxmox() {
        assertThat(SectionFormat.RESOURCES
                        .parse("vm: 100\n\t\n\tvm 101\n\tstate stopped\n", _ -> {})
                        .damage())
                .containsOnlyKeys("vm:100");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "params passwd=hunter2",
                "\tpasswd=hunter2",
                "\tagent fence_apc passwd=hunter2",
                "\tdelay 5 password hunter2",
                "\tcheck http://ann:hunter2@localhost/",
                "check exec:mysqladmin -phunter2 ping"
            })
    void noWarningQuotesAPassword(String line) {
        Map.of(SectionFormat.UNITS, "ocf: db\n", SectionFormat.FENCE_DEVICES, "node: n1\n")
                .forEach((format, header) -> assertThat(format.parse(header + line + "\n", cluster.log::add)
                                .isIntact())
                        .isFalse());
        assertThat(cluster.log).anyMatch(each -> each.contains("line 2")).noneMatch(each -> each.contains("hunter2"));
    }

    @Test
    void aCommandRemovesAServiceBesideDamage() {
        edit(UNITS, GOOD + "\npodman: shop\n");
        cluster.store().write(cluster.store().read(SectionFormat.UNITS).without(WEB));
        cluster.run(40);
        assertThat(cluster.status().services).isEmpty();
        assertThat(cluster.read(UNITS)).contains("podman: shop\n\n");
    }

    @Test
    void aFileThatAnEditorIsRewritingLosesNoService() {
        HaClock editor = new HaClock() {
            @Override
            public long monotonicMillis() {
                return 0;
            }

            @Override
            public long epochSeconds() {
                return 0;
            }

            @Override
            public void sleep(long millis) {
                cluster.write(UNITS, GOOD);
            }
        };
        PveStore store = new PveStore(cluster.node("n1"), Map::of, editor, cluster.log::add);
        for (String text : List.of(GOOD, "")) {
            cluster.write(UNITS, text);
            assertThat(store.readResources().bySid()).containsOnlyKeys(WEB);
        }
    }

    @Test
    void aStopCommandHoldsAndErasesNothing() {
        edit(UNITS, GOOD);
        cluster.store().queueCommand("stop " + WEB + " 5");
        edit(UNITS, GOOD + "typo\n");
        assertThat(cluster.stateOf(WEB)).isEqualTo(ServiceState.STOPPED);
        assertThat(cluster.read(UNITS)).contains(GOOD + "typo\n");
    }

    @Test
    void aGuestWithANewKeyOfProxmoxCanStillBeStopped() {
        cluster.add("vm:100", "n1");
        edit(GUESTS, "vm: 100\n\tboot-weight 3\n");
        assertThat(cluster.runningOn("vm:100")).containsExactly("n1");
        cluster.store().queueCommand("stop vm:100 5");
        cluster.run(40);
        assertThat(cluster.runningOn("vm:100")).isEmpty();
        assertThat(cluster.read(GUESTS)).contains("vm: 100\n\tstate stopped\n\tboot-weight 3\n\n");
    }

    private static String avoiding(String avoided, int strict) {
        return "node-affinity: not-there\n\taffinity negative\n\tnodes " + avoided + "\n\tresources " + WEB
                + "\n\tstrict " + strict + "\n";
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void anAvoidedNodeIsTheLastResortUnlessTheRuleIsStrict(int strict) {
        edit(UNITS, GOOD);
        edit(RULES, avoiding("n2", strict));
        assertThat(cluster.runningOn(WEB)).containsExactly("n1");
        edit(RULES, avoiding("n1,n2", strict));
        assertThat(cluster.runningOn(WEB)).containsExactly("n3");
        edit(RULES, avoiding("n1,n2", strict).replace("affinity neg", "afinity neg"));
        assertThat(cluster.runningOn(WEB)).containsExactly("n3");
        cluster.node("n3").powerOff();
        cluster.run(400);
        assertThat(cluster.runningOn(WEB)).hasSize(1 - strict);
    }

    @Test
    void aRuleThatIsUnderstoodInPartMovesNothing() {
        edit(UNITS, GOOD);
        edit(RULES, avoiding("n2", 1).replace("negative", "negativ"));
        edit(RULES, avoiding("n1", 1) + "\tweight 3\n");
        edit(RULES, avoiding("n1:2", 1));
        edit(RULES, avoiding("n1,n2,n3", 1));
        assertThat(starts()).isOne();
        assertThat(cluster.runningOn(WEB)).containsExactly("n1");
        assertThat(String.join("\n", cluster.log))
                .contains("cannot have priorities", "cannot name all nodes", "has no effect");
    }

    @Test
    void aRuleWithANewKeyOfProxmoxStillBindsARecovery() {
        edit(UNITS, GOOD);
        edit(RULES, avoiding("n1,n2", 1) + "\tweight 3\n");
        assertThat(cluster.runningOn(WEB)).containsExactly("n1");
        assertThat(cluster.log).anyMatch(line -> line.contains("'weight': unknown property type"));
        cluster.node("n1").powerOff();
        cluster.run(400);
        assertThat(cluster.runningOn(WEB)).containsExactly("n3");
    }

    @Test
    void theMigrationOfGroupsKeepsNewKeysAndWaitsForOneInAGroup() {
        String rule = "node-affinity: home\n\tnodes n1\n\tresources vm:101\n\tweight 3\n\n";
        String group = "group: old\n\tnodes n1\n";
        Stream.of("vm:100", "vm:101").forEach(sid -> cluster.add(sid, "n1"));
        cluster.write(GUESTS, "vm: 100\n\tgroup old\n\tboot-weight 3\n\nvm: 101\n");
        cluster.write(RULES, rule);
        cluster.write(SectionFormat.GROUPS.path(), group + "\tweight 3\n");
        cluster.run(200);
        assertThat(cluster.read(SectionFormat.GROUPS.path())).contains(group + "\tweight 3\n");

        cluster.write(SectionFormat.GROUPS.path(), group);
        cluster.run(200);
        assertThat(cluster.read(GUESTS)).contains("vm: 100\n\tboot-weight 3\n\nvm: 101\n\n");
        assertThat(cluster.read(RULES).orElseThrow()).contains(rule, "ha-group-old");
    }

    @Test
    void theBalancerLeavesAnExemptGuestAndItsPartnerAlone() {
        Load node = new Load(0, 8, 0, 8000);
        Load guest = new Load(2, 2, 2000, 2000);
        cluster.figures = new LoadFigures(
                Map.of("n1", node, "n2", node, "n3", node),
                Map.of("vm:100", guest, "vm:101", guest, "vm:102", guest),
                Map.of());
        Stream.of("vm:100", "vm:101", "vm:102").forEach(sid -> cluster.add(sid, "n1"));
        cluster.write(DatacenterConfig.PATH, "  crs: ha=static,ha-auto-rebalance=1\n");
        cluster.write(RULES, "resource-affinity: pair\n\taffinity positive\n\tresources vm:100,vm:101\n");
        String guests = "vm: 100\n\nvm: 101\n\tauto-rebalance 0\n\nvm: 102\n";
        edit(GUESTS, guests + "\tauto-rebalance 0\n");
        assertThat(cluster.node("n1").running).hasSize(3);
        edit(GUESTS, guests);
        assertThat(cluster.node("n1").running).containsOnly("vm:100", "vm:101");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ha: shutdown-policy=freeze",
                "ha: freeze",
                "ha: shutdown_policy=frieze",
                "ha shutdown_policy=freeze",
                "HA: shutdown_policy=freeze",
                "shutdown_policy: freeze",
                "ha:",
                "ha: shutdown_policy=freeze # note",
                "ha: shutdown_policy=freeze,ha=static"
            })
    void aDamagedSettingIsReportedAndKeepsItsValue(String line) {
        cluster.write(DatacenterConfig.PATH, "\uFEFF  ha: shutdown_policy=migrate \r\nkeyboard: de\r\n");
        edit(UNITS, GOOD);
        assertThat(cluster.log).noneMatch(each -> each.contains("datacenter.cfg"));
        edit(DatacenterConfig.PATH, "max_workers: 7\n" + line + "\n");
        assertThat(cluster.log).anyMatch(each -> each.contains("datacenter.cfg line 2"));
        assertThat(cluster.store().readSettings())
                .isEqualTo(HaSettings.of(Map.of("shutdown_policy", "migrate", "max_workers", "7")));
    }

    @Test
    void aGuestWhoseContainmentWasNeverReadableGetsAReset() {
        cluster.add("vm:100", "n1");
        cluster.write(
                SectionFormat.OPTIONS.path(),
                "guest: 100\n\ton-isolation rest\n\ncluster: options\n\tlease-port 6000\n\tlease-in-vms 1\ntypo\n");
        assertThat(resource("vm:100").options().onIsolation()).isEqualTo(OnIsolation.RESET);
        assertThat(cluster.store().readOptions()).isEqualTo(new ClusterOptions(true, 100, 6000, false, 0));
    }

    @Test
    void theCopyOfAFenceDeviceIsPrivateAndNoMessageHasItsPassword() {
        String path = SectionFormat.FENCE_DEVICES.path();
        cluster.write(path, "node: n1\n\tagent fence_ipmilan\n\tpassword secret\n");
        cluster.store().keepLastGood(1);
        cluster.write(path, "pasword: secret\n\nnode: n1\n\tagent fence_apc\n\tpassword=secret\n");
        cluster.store().keepLastGood(2);
        assertThat(cluster.store().read(SectionFormat.FENCE_DEVICES).meaning()).contains("fence_ipmilan", "secret");
        assertThat(ConfigurationReader.lastGoodPath(path)).startsWith("priv/");
        assertThat(cluster.log).isNotEmpty().noneMatch(line -> line.contains("secret"));
    }

    @Test
    void groupsAreMigratedOnlyWhenAllCanBeReadAndLeaveTheirComments() {
        String groups = "# ask Ann\ngroup: pair\n\tnodes n1,n2\n";
        PveStore store = cluster.store();
        cluster.write(SectionFormat.GROUPS.path(), groups + "\ngroup: other\nnodes n3\n");
        assertThatThrownBy(() -> store.addRulesOf(store.readGroups())).hasMessageContaining("groups.cfg line 6");
        cluster.write(SectionFormat.GROUPS.path(), groups);
        store.deleteGroups();
        assertThat(cluster.read(SectionFormat.GROUPS.path())).contains("# ask Ann\n");
    }
}

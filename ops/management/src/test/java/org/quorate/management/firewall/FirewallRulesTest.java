package org.quorate.management.firewall;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.base.IpAddress;
import org.quorate.base.Subnet;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.audit.ConfigurationAudit;
import org.quorate.config.audit.StartupDryRun;
import org.quorate.host.LocalHostEnvironment;

final class FirewallRulesTest {
    @TempDir
    Path directory = Path.of("");

    private static final FirewallAllowList RULES = new FirewallAllowList()
            .guard(FirewallPort.udp(5405), sources("10.0.0.2", "10.0.0.1", "fd00::1", "10.1.2.3/16"))
            .guard(FirewallPort.tcp(8006), sources("fd00:1::/64"));

    private static List<Subnet> sources(String... texts) {
        return Stream.of(texts)
                .map(text -> Objects.requireNonNull(Subnet.parseOrAddress(text)))
                .toList();
    }

    private ClusterConfiguration cluster(String totem, String node) {

        String nodes = Stream.of("1", "2")
                .map(id -> ("node {\nname: node@\nnodeid: @\n" + node + "\n}\n").replace("@", id))
                .collect(Collectors.joining());
        Path file = directory.resolve("corosync.conf");
        try {
            Files.writeString(
                    file, "totem {\nversion: 2\ncluster_name: lab\n" + totem + "\n}\nnodelist {\n" + nodes + "}\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return ConfigurationAudit.anywhere(file.toString(), new LocalHostEnvironment(null, null), StartupDryRun.NONE)
                .cluster();
    }

    @Test
    void eachLinksPortIsForTheAddressesOfThatLink() {
        FirewallAllowList rules = new FirewallAllowList()
                .guardRing(
                        cluster(
                                "interface {\nlinknumber: 1\nmcastport: 6000\n}",
                                "ring0_addr: 10.20.0.@\nring1_addr: fd00::@"),
                        sources("10.9.0.0/24"));
        assertThat(rules.ports()).containsExactly(FirewallPort.udp(5405), FirewallPort.udp(6000));
        assertThat(rules.sources(FirewallPort.udp(5405))).isEqualTo(sources("10.9.0.0/24", "10.20.0.1", "10.20.0.2"));
        assertThat(rules.sources(FirewallPort.udp(6000))).isEqualTo(sources("10.9.0.0/24", "fd00::1", "fd00::2"));
    }

    @Test
    void multicastHasThePortBelowAsWell() {
        assertThat(new FirewallAllowList()
                        .guardRing(cluster("transport: udp", "ring0_addr: 10.20.0.@"), List.of())
                        .ports())
                .containsExactly(FirewallPort.udp(5404), FirewallPort.udp(5405));
        assertThat(new FirewallAllowList()
                        .guardRing(cluster("transport: udpu", "ring0_addr: 10.20.0.@"), List.of())
                        .ports())
                .containsExactly(FirewallPort.udp(5405));
    }

    @Test
    void nftablesGetsATableOfItsOwn() {
        assertThat(new NftablesDialect().script(RULES).replace("\t", "")).isEqualTo("""
                table inet quorate
                delete table inet quorate
                table inet quorate {
                chain input {
                type filter hook input priority -10; policy accept;
                iif "lo" accept
                udp dport 5405 ip saddr { 10.0.0.1, 10.0.0.2 } accept
                udp dport 5405 ip saddr 10.1.0.0/16 accept
                udp dport 5405 ip6 saddr { fd00::1 } accept
                udp dport 5405 counter drop
                tcp dport 8006 ip6 saddr fd00:1::/64 accept
                tcp dport 8006 counter drop
                }
                }
                """);
    }

    @Test
    void strangersOfBothFamiliesAreDroppedAfterTheNodesAreLetIn() {
        assertThat(XtablesDialect.iptables().script(RULES).lines())
                .containsSubsequence(
                        "iptables -w -A QUORATE -p udp --dport 5405 -s 10.0.0.1 -j RETURN",
                        "iptables -w -A QUORATE -p udp --dport 5405 -j DROP",
                        "iptables -w -A QUORATE -p tcp --dport 8006 -j DROP",
                        "ip6tables -w -A QUORATE -p udp --dport 5405 -s fd00::1 -j RETURN",
                        "ip6tables -w -A QUORATE -p udp --dport 5405 -j DROP");
        assertThat(XtablesDialect.ebtables().script(RULES).lines())
                .containsSubsequence(
                        "ebtables -F QUORATE 2>/dev/null || ebtables -N QUORATE -P RETURN",
                        "ebtables -A QUORATE -p IPv6 --ip6-proto udp --ip6-dport 5405 --ip6-src fd00::1 -j RETURN",
                        "ebtables -A QUORATE -p IPv6 --ip6-proto udp --ip6-dport 5405 -j DROP");
    }

    @Test
    void whatIsLoadedIsComparedWithWhatIsNeeded() {
        LoadedFirewallRules loaded = new NftablesDialect().read(List.of("""
                table inet other {
                \tchain input {
                \t\tudp dport 5406 counter drop
                \t}
                }
                table inet quorate {
                \tchain input {
                \t\ttype filter hook input priority filter - 10; policy accept;
                \t\tudp dport 5405 ip saddr { 10.0.0.1,
                \t\t     10.0.0.9, 10.1.0.0/16 } accept
                \t\tudp dport 5405 ip6 saddr fd00::1 accept
                \t\tudp dport 5405 counter drop
                \t\tudp dport 5405 ip saddr 10.0.0.2 accept
                \t\ttcp dport 22 reject
                \t}
                }
                """)).orElseThrow();
        assertThat(loaded.allowList().differencesTo(RULES))
                .containsExactly(
                        "10.0.0.2 is blocked at UDP port 5405",
                        "10.0.0.9 is allowed at UDP port 5405, but is neither a node nor named by --allow",
                        "TCP port 8006 is not guarded");
        assertThat(loaded.foreignChanges()).singleElement().asString().contains("tcp dport 22 reject");
    }

    @Test
    void aChainOfOneFamilyGuardsNothing() {
        String v4 =
                "-P INPUT ACCEPT\n-N QUORATE\n-A INPUT -j QUORATE\n-A QUORATE -s 10.0.0.1/32 -p udp -m udp --dport 5405 -j RETURN\n-A QUORATE -p udp -m udp --dport 5405 -j DROP\n";
        LoadedFirewallRules half =
                XtablesDialect.iptables().read(List.of(v4, "-P INPUT ACCEPT\n")).orElseThrow();
        assertThat(half.allowList().ports()).isEmpty();
        assertThat(half.foreignChanges()).containsExactly("the rules are not applied to incoming packets");

        LoadedFirewallRules whole = XtablesDialect.iptables()
                .read(List.of(v4, v4.replace("10.0.0.1/32", "fd00::1/128")))
                .orElseThrow();
        assertThat(whole.allowList().sources(FirewallPort.udp(5405))).isEqualTo(sources("10.0.0.1", "fd00::1"));
        assertThat(whole.foreignChanges()).isEmpty();
        assertThat(XtablesDialect.iptables().read(List.of("-P INPUT ACCEPT\n", "-P INPUT ACCEPT\n")))
                .isEmpty();
    }

    @Test
    void onlyAGuardedPortBlocksANode() {
        List<Subnet> nodes = List.of(Subnet.of(IpAddress.of("10.0.0.1")), Subnet.of(IpAddress.of("10.0.0.2")));
        FirewallPort lease = FirewallPort.udp(5413);
        FirewallAllowList needed =
                new FirewallAllowList().guard(FirewallPort.udp(5405), nodes).guard(lease, nodes);
        assertThat(new FirewallAllowList().guard(lease, nodes.subList(0, 1)).blocked(needed))
                .containsExactly("10.0.0.2 at " + lease);
        assertThat(needed.blocked(needed)).isEmpty();
    }
}

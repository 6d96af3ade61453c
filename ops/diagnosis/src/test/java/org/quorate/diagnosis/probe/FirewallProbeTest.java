package org.quorate.diagnosis.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.base.IpAddress;
import org.quorate.diagnosis.fact.NetworkFacts;
import org.quorate.diagnosis.fact.SuspectFirewallRule;

class FirewallProbeTest {
    private static final NetworkPath WAY =
            new NetworkPath(2, 1, IpAddress.of("10.77.1.1"), IpAddress.of("10.77.1.2"), 5406, "eth1", 1500);

    private static List<String> suspects(String policy, String... rules) {
        FirewallProbe filter = new FirewallProbe();
        filter.addNftables(
                "table inet t { # handle 1\n\tchain other { # handle 2\n\t\tudp dport 5405-5412 drop # handle 9\n\t}\n\tchain input { # handle 3\n"
                        + "\t\ttype filter hook input priority filter; policy " + policy + ";\n"
                        + Stream.of(rules)
                                .map(rule -> "\t\t" + rule + " # handle 4\n")
                                .collect(Collectors.joining()) + "\t}\n}\n");
        return filter.reading(List.of(WAY), NetworkFacts.NONE).drops().stream()
                .map(rule -> rule.chain() + ": " + rule.text())
                .toList();
    }

    private static FirewallProbe.Reading reading(String family, String hook, String... rules) {
        FirewallProbe filter = new FirewallProbe();
        filter.addNftables("table " + family + " t { # handle 1\nchain c { # handle 1\ntype " + hook
                + " priority 0; policy accept;\n"
                + Stream.of(rules).map(rule -> rule + " # handle 2\n").collect(Collectors.joining()) + "}\n}\n");
        return filter.reading(List.of(WAY), NetworkFacts.NONE);
    }

    @Test
    void aRuleIsCertainOnlyIfNothingBeforeItMayAccept() {
        assertThat(reading("inet", "filter hook input", "udp dport 5406 drop").drops())
                .singleElement()
                .matches(SuspectFirewallRule::certain);
        assertThat(reading("inet", "filter hook input", "ct state established accept", "udp dport 5406 drop")
                        .drops())
                .singleElement()
                .matches(rule -> !rule.certain());
    }

    @Test
    void aChainOfAnotherDeviceDoesNotApply() {
        assertThat(reading("netdev", "filter hook ingress device \"eth0\"", "drop")
                        .drops())
                .isEmpty();
        assertThat(reading("netdev", "filter hook ingress devices = { eth0, eth1 }", "drop")
                        .drops())
                .hasSize(1);
    }

    @Test
    void findsTheNatRuleOfThePath() {
        assertThat(reading("ip", "nat hook postrouting", "oifname \"eth0\" masquerade", "snat to 10.1.1.1")
                        .translations())
                .extracting(SuspectFirewallRule::text)
                .containsExactly("snat to 10.1.1.1");
    }

    @Test
    void rulesAboutOtherTrafficAreNone() {
        assertThat(suspects(
                        "accept",
                        "tcp dport 22 drop",
                        "udp dport { 53, 5405 } drop",
                        "ct state 0x1 drop",
                        "iifname \"eth0\" drop",
                        "ip saddr 10.78.0.0/16 reject",
                        "ip saddr != 10.77.1.0/24 udp dport 5406 drop",
                        "ip6 saddr ::1 drop",
                        "meta l4proto 1 drop",
                        "counter comment \"drop\""))
                .isEmpty();
    }

    @Test
    void theFirstRuleThatMayDropIsOne() {
        assertThat(suspects("accept", "ip saddr 10.77.0.0/16 drop", "drop"))
                .containsExactly("input: ip saddr 10.77.0.0/16 drop");
        assertThat(suspects("accept", "iifname \"eth*\" jump other"))
                .containsExactly("other: udp dport 5405-5412 drop");
    }

    @Test
    void aPolicyIsOneUnlessTheRingIsSurelyAccepted() {
        assertThat(suspects("drop", "ct state established,related accept", "ip saddr @friends accept"))
                .containsExactly("input: policy drop");
        assertThat(suspects("drop", "ip saddr { 10.77.1.2, 10.77.1.3 } udp dport 5406 counter accept"))
                .isEmpty();
    }

    @Test
    void iptablesIsReadAlike() {
        FirewallProbe filter = new FirewallProbe();
        filter.addIptables(SuspectFirewallRule.IPTABLES, """
                :INPUT ACCEPT [0:0]
                -A INPUT -p tcp -m tcp --dport 22 -j DROP
                -A INPUT -j PVEFW-INPUT
                -A PVEFW-INPUT -s 10.77.0.2/32 -p udp -m udp --dport 5404:5412 -j ACCEPT
                -A PVEFW-INPUT ! -i lo -m comment --comment "the rest" -j DROP
                """);
        assertThat(filter.reading(List.of(WAY), NetworkFacts.NONE).drops())
                .containsExactly(new SuspectFirewallRule(
                        SuspectFirewallRule.IPTABLES,
                        "filter",
                        "PVEFW-INPUT",
                        false,
                        0,
                        "iifname != lo drop",
                        2,
                        1,
                        true));
    }
}

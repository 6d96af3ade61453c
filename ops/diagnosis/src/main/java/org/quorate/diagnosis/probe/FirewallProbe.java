package org.quorate.diagnosis.probe;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.NetworkFacts;
import org.quorate.diagnosis.fact.NetworkFacts.Device;
import org.quorate.diagnosis.fact.SuspectFirewallRule;

/**
 * Finds the firewall rules that may drop or translate cluster traffic. It follows each base chain from its first rule to its policy.
 * A condition that it does not understand counts as matching in a rule that drops, and as not matching in a rule that
 * accepts. The result is therefore a list of suspects, which is useful only for links that are known to be faulty.
 */
final class FirewallProbe {
    private static final Pattern TABLE = Pattern.compile("table (\\S+) (\\S+) \\{.*");
    private static final Pattern CHAIN = Pattern.compile("chain (\\S+) \\{.*");
    private static final Pattern HOOK = Pattern.compile("type (filter|nat|route) hook (\\w+) (.*)policy (\\w+);.*");
    private static final Pattern HOOK_DEVICES = Pattern.compile("devices? (?:= \\{([^}]*)}|(\\S+))");
    private static final Pattern LEGACY_HOOK = Pattern.compile(":(PREROUTING|INPUT|OUTPUT|POSTROUTING) (\\S+).*");
    private static final Pattern TRANSLATES = Pattern.compile("(?i)\\b(masquerade|snat|dnat|redirect|netmap)\\b");
    private static final List<String> OUTGOING_HOOKS = List.of("output", "postrouting", "egress");
    private static final Pattern HANDLE = Pattern.compile("(.*) # handle (\\d+)");
    private static final Pattern JUMP = Pattern.compile(".*\\b(?:jump|goto) (\\S+).*");
    private static final int MAX_DEPTH = 16;

    private record Line(String text, long handle) {}

    private record Chain(String family, String table, String name) {}

    /** @param devices the devices to which a netdev chain is attached; empty for other chains */
    private record Hook(Chain chain, boolean outgoing, boolean drops, boolean translates, List<String> devices) {}

    /** The rules that may drop cluster traffic, and those that may change its addresses. */
    record Reading(List<SuspectFirewallRule> drops, List<SuspectFirewallRule> translations) {
        static final Reading NONE = new Reading(List.of(), List.of());
    }

    private final Map<Chain, List<Line>> chains = new HashMap<>();
    private final List<Hook> hooks = new ArrayList<>();

    /** Returns the rules that may drop packets, for paths whose interfaces are unknown. */
    static List<SuspectFirewallRule> read(List<NetworkPath> ways, ProbeDeadline probeDeadline) throws IOException {
        return read(ways, NetworkFacts.NONE, probeDeadline).drops();
    }

    static Reading read(List<NetworkPath> ways, NetworkFacts network, ProbeDeadline probeDeadline) throws IOException {
        FirewallProbe filter = new FirewallProbe();
        if (ProbeSubprocess.exists("nft")) {
            filter.addNftables(ProbeSubprocess.output(
                    probeDeadline, "nft", "--handle", "--numeric-protocol", "--stateless", "list", "ruleset"));
        }
        for (String family : List.of(SuspectFirewallRule.IPTABLES, SuspectFirewallRule.IP6TABLES)) {
            boolean isV6 = family.equals(SuspectFirewallRule.IP6TABLES);
            // Running iptables-legacy-save would load its kernel modules, so check first whether it is in use.
            if (ways.stream().anyMatch(way -> way.to().isV6() == isV6)
                    && !ProcAndSysFiles.text(Path.of("/proc/net", isV6 ? "ip6_tables_names" : "ip_tables_names"))
                            .isEmpty()
                    && ProbeSubprocess.exists(family + "-save")) {
                filter.addIptables(family, ProbeSubprocess.output(probeDeadline, family + "-save"));
            }
        }
        return filter.reading(ways, network);
    }

    void addNftables(String listing) {
        Chain chain = new Chain("", "", "");
        for (String line : listing.lines().map(String::strip).toList()) {
            Matcher table = TABLE.matcher(line);
            Matcher begin = CHAIN.matcher(line);
            Matcher hook = HOOK.matcher(line);
            Matcher rule = HANDLE.matcher(line);
            if (table.matches()) {
                chain = new Chain(table.group(1), table.group(2), "");
            } else if (begin.matches()) {
                chain = new Chain(chain.family, chain.table, begin.group(1));
            } else if (hook.matches() && !hook.group(2).equals("forward")) {
                hooks.add(new Hook(
                        chain,
                        OUTGOING_HOOKS.contains(hook.group(2)),
                        hook.group(4).equals("drop"),
                        hook.group(1).equals("nat"),
                        devices(hook.group(3))));
            } else if (rule.matches()) {
                chains.computeIfAbsent(chain, _ -> new ArrayList<>())
                        .add(new Line(rule.group(1), Long.parseLong(rule.group(2))));
            }
        }
    }

    private static List<String> devices(String hookOptions) {
        Matcher devices = HOOK_DEVICES.matcher(hookOptions);
        return devices.find()
                ? List.of(Objects.requireNonNullElse(devices.group(1), devices.group(2))
                        .replaceAll("[\" ]", "")
                        .split(","))
                : List.of();
    }

    /** Adds the rules of iptables-save, translating the parts that matter into nftables syntax. */
    void addIptables(String family, String saved) {
        String table = "filter";
        for (String line : saved.lines().toList()) {
            String[] words = line.split(" ", 3);
            Matcher hook = LEGACY_HOOK.matcher(line);
            if (line.startsWith("*")) {
                table = line.substring(1);
            } else if (hook.matches()) {
                hooks.add(new Hook(
                        new Chain(family, table, hook.group(1)),
                        OUTGOING_HOOKS.contains(hook.group(1).toLowerCase(Locale.ROOT)),
                        hook.group(2).equals("DROP"),
                        table.equals("nat"),
                        List.of()));
            } else if (words.length == 3 && words[0].equals("-A")) {
                String rule = FirewallRuleMatcher.inNftablesWords(words[2]);
                chains.computeIfAbsent(new Chain(family, table, words[1]), _ -> new ArrayList<>())
                        .add(new Line(
                                family.equals(SuspectFirewallRule.IP6TABLES)
                                        ? rule.replaceAll("\\bip (?=[sd]addr)", "ip6 ")
                                        : rule,
                                0));
            }
        }
    }

    Reading reading(List<NetworkPath> ways, NetworkFacts network) {
        Reading reading = new Reading(new ArrayList<>(), new ArrayList<>());
        for (NetworkPath way : ways) {
            List<Device> stack = network.stack(way.device());
            for (Hook hook : hooks) {
                if (isOnPath(hook, way, stack)) {
                    new Traversal(hook, way, stack)
                            .suspect()
                            .ifPresent((hook.translates ? reading.translations : reading.drops)::add);
                }
            }
        }
        return reading;
    }

    private static boolean isOnPath(Hook hook, NetworkPath way, List<Device> stack) {
        return switch (hook.chain.family) {
            case "ip", SuspectFirewallRule.IPTABLES -> !way.to().isV6();
            case "arp" -> !way.to().isV6() && !way.isOfQnetd();
            case "ip6", SuspectFirewallRule.IP6TABLES -> way.to().isV6();
            case "bridge" ->
                stack.isEmpty() || stack.stream().anyMatch(each -> each.kind().equals("bridge"));
            default ->
                hook.devices.isEmpty()
                        || hook.devices.contains(way.device())
                        || stack.stream().anyMatch(each -> hook.devices.contains(each.name()));
        };
    }

    /** The way of one path's packets through one base chain. */
    private final class Traversal {
        private final Hook hook;
        private final NetworkPath way;
        private final List<String> interfaces;
        private @Nullable SuspectFirewallRule suspect;
        /** Whether the packets may have been accepted by a rule that was passed over, or may not have come this far. */
        private boolean isInDoubt;

        Traversal(Hook hook, NetworkPath way, List<Device> stack) {
            this.hook = hook;
            this.way = way;
            // Below IP, a rule sees the port through which a packet passes, and not the interface that has the address.
            this.interfaces = List.of("bridge", "netdev").contains(hook.chain.family) && !stack.isEmpty()
                    ? stack.stream().map(Device::name).toList()
                    : List.of(way.device());
            this.isInDoubt = hook.chain.family.equals("arp");
        }

        Optional<SuspectFirewallRule> suspect() {
            if (!follow(hook.chain, 0) && hook.drops) {
                blame(hook.chain, new Line("policy drop", 0));
            }
            return Optional.ofNullable(suspect);
        }

        /** Follows a chain, and returns whether one of its rules gave a final verdict. */
        private boolean follow(Chain chain, int depth) {
            for (Line line : depth < MAX_DEPTH ? chains.getOrDefault(chain, List.of()) : List.<Line>of()) {
                FirewallRuleMatcher match = new FirewallRuleMatcher(line.text, way, interfaces, hook.outgoing);
                Matcher jump = JUMP.matcher(match.text());
                // Both nodes send, so the packets usually belong to an established connection.
                isInDoubt |= match.text().matches(".*\\b(vmap|established)\\b.*");
                if (!match.isPossible()) {
                    continue;
                }
                if (hook.translates
                        ? TRANSLATES.matcher(match.text()).find()
                        : match.says("drop") || match.says("reject")) {
                    isInDoubt |= !match.isCertain();
                    blame(chain, line);
                    return true;
                }
                boolean passes = match.says("accept") || match.says("return");
                if (passes && match.isCertain()) {
                    return match.says("accept");
                }
                isInDoubt |= !match.isCertain() && (passes || jump.matches());
                if (jump.matches() && follow(new Chain(chain.family, chain.table, jump.group(1)), depth + 1)) {
                    return true;
                }
            }
            return false;
        }

        private void blame(Chain chain, Line line) {
            suspect = new SuspectFirewallRule(
                    chain.family,
                    chain.table,
                    chain.name,
                    hook.outgoing,
                    line.handle,
                    line.text,
                    way.node(),
                    way.link(),
                    !isInDoubt);
        }
    }
}

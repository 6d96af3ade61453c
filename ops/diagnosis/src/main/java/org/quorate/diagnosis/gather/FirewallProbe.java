package org.quorate.diagnosis.gather;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.diagnosis.fact.SuspectFirewallRule;

/**
 * Finds the firewall rules that may drop cluster traffic. It follows each base chain from its first rule to its policy.
 * A condition that it does not understand counts as matching in a rule that drops, and as not matching in a rule that
 * accepts. The result is therefore a list of suspects, which is useful only for links that are known to be faulty.
 */
final class FirewallProbe {
    private static final Pattern TABLE = Pattern.compile("table (\\S+) (\\S+) \\{.*");
    private static final Pattern CHAIN = Pattern.compile("chain (\\S+) \\{.*");
    private static final Pattern HOOK = Pattern.compile("type filter hook (\\w+) .*policy (\\w+);.*");
    private static final Pattern HANDLE = Pattern.compile("(.*) # handle (\\d+)");
    private static final Pattern JUMP = Pattern.compile(".*\\b(?:jump|goto) (\\S+).*");
    private static final int MAX_DEPTH = 16;

    private record Line(String text, long handle) {}

    private record Chain(String family, String table, String name) {}

    private record Hook(Chain chain, boolean outgoing, boolean drops) {}

    private final Map<Chain, List<Line>> chains = new HashMap<>();
    private final List<Hook> hooks = new ArrayList<>();

    static List<SuspectFirewallRule> read(List<NetworkPath> ways, ProbeDeadline probeDeadline) throws IOException {
        FirewallProbe filter = new FirewallProbe();
        if (ProbeSubprocess.exists("nft")) {
            filter.addNftables(ProbeSubprocess.output(
                    probeDeadline, "nft", "--handle", "--numeric-protocol", "--stateless", "list", "ruleset"));
        }
        // Running iptables-legacy-save would load its kernel modules, so check first whether it is in use.
        if (!ProcAndSysFiles.text(Path.of("/proc/net/ip_tables_names")).isEmpty()
                && ProbeSubprocess.exists("iptables-legacy-save")) {
            filter.addIptables(ProbeSubprocess.output(probeDeadline, "iptables-legacy-save", "-t", "filter"));
        }
        return filter.suspects(ways);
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
            } else if (hook.matches() && !hook.group(1).equals("forward")) {
                hooks.add(new Hook(
                        chain,
                        List.of("output", "postrouting", "egress").contains(hook.group(1)),
                        hook.group(2).equals("drop")));
            } else if (rule.matches()) {
                chains.computeIfAbsent(chain, _ -> new ArrayList<>())
                        .add(new Line(rule.group(1), Long.parseLong(rule.group(2))));
            }
        }
    }

    /** Adds the rules of iptables-save, translating the parts that matter into nftables syntax. */
    void addIptables(String saved) {
        for (String line : saved.lines().toList()) {
            String[] words = line.split(" ", 3);
            if (line.matches(":(INPUT|OUTPUT) .*")) {
                hooks.add(new Hook(legacy(words[0].substring(1)), line.startsWith(":OUTPUT"), words[1].equals("DROP")));
            } else if (words.length == 3 && words[0].equals("-A")) {
                chains.computeIfAbsent(legacy(words[1]), _ -> new ArrayList<>())
                        .add(new Line(FirewallRuleMatcher.inNftablesWords(words[2]), 0));
            }
        }
    }

    private static Chain legacy(String name) {
        return new Chain(SuspectFirewallRule.IPTABLES, "filter", name);
    }

    List<SuspectFirewallRule> suspects(List<NetworkPath> ways) {
        List<SuspectFirewallRule> rules = new ArrayList<>();
        for (NetworkPath networkPath : ways) {
            for (Hook hook : hooks) {
                boolean otherFamily = (networkPath.to().isV6()
                                ? List.of("ip", SuspectFirewallRule.IPTABLES, "arp")
                                : List.of("ip6", "arp"))
                        .contains(hook.chain.family);
                if (!otherFamily && !follow(hook.chain, hook, networkPath, rules, 0) && hook.drops) {
                    rules.add(rule(hook.chain, hook, new Line("policy drop", 0), networkPath));
                }
            }
        }
        return rules;
    }

    /** Follows a chain, and returns whether one of its rules gave a final verdict. */
    private boolean follow(
            Chain chain, Hook hook, NetworkPath networkPath, List<SuspectFirewallRule> suspects, int depth) {
        for (Line line : depth < MAX_DEPTH ? chains.getOrDefault(chain, List.of()) : List.<Line>of()) {
            FirewallRuleMatcher match = new FirewallRuleMatcher(line.text, networkPath, hook.outgoing);
            Matcher jump = JUMP.matcher(match.text());
            if (!match.isPossible()) {
                continue;
            }
            if (match.says("drop") || match.says("reject")) {
                suspects.add(rule(chain, hook, line, networkPath));
                return true;
            }
            if (match.isCertain() && (match.says("accept") || match.says("return"))) {
                return match.says("accept");
            }
            if (jump.matches()
                    && follow(
                            new Chain(chain.family, chain.table, jump.group(1)),
                            hook,
                            networkPath,
                            suspects,
                            depth + 1)) {
                return true;
            }
        }
        return false;
    }

    private static SuspectFirewallRule rule(Chain chain, Hook hook, Line line, NetworkPath networkPath) {
        return new SuspectFirewallRule(
                chain.family,
                chain.table,
                chain.name,
                hook.outgoing,
                line.handle,
                line.text,
                networkPath.node(),
                networkPath.link());
    }
}

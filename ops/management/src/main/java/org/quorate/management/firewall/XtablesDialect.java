package org.quorate.management.firewall;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.base.IpAddress;

/**
 * Keeps the rules in a separate iptables or ebtables chain, which a shell script builds. The drop rule of a port is
 * added after its exceptions, so no node is blocked while the script runs. Packets from allowed senders return to the
 * INPUT chain, where other rules may still drop them.
 */
final class XtablesDialect implements FirewallDialect {
    private static final String CHAIN = "QUORATE";
    private static final String JUMP = "INPUT -j " + CHAIN;
    private static final String LOOPBACK = "-i lo -j RETURN";
    private static final Pattern OPTION = Pattern.compile("(\\S+) (\\S+) ?");

    /**
     * The rule syntax for IPv4 or IPv6.
     *
     * @param selector the option that selects the address family within the program, with a trailing space
     */
    private record Family(boolean isV6, String program, String selector, String protocol, String port, String source) {}

    private final String name;
    private final List<Family> families;
    private final List<List<String>> listings;
    private final boolean isBridge;

    private XtablesDialect(String name, List<Family> families, List<List<String>> listings) {
        this.name = name;
        this.families = families;
        this.listings = listings;
        isBridge = name.equals("ebtables");
    }

    static XtablesDialect iptables() {
        return new XtablesDialect(
                "iptables",
                List.of(
                        new Family(false, "iptables -w", "", "-p", "--dport", "-s"),
                        new Family(true, "ip6tables -w", "", "-p", "--dport", "-s")),
                List.of(List.of("iptables", "-w", "-S"), List.of("ip6tables", "-w", "-S")));
    }

    static XtablesDialect ebtables() {
        return new XtablesDialect(
                "ebtables",
                List.of(
                        new Family(false, "ebtables", "-p IPv4 ", "--ip-proto", "--ip-dport", "--ip-src"),
                        new Family(true, "ebtables", "-p IPv6 ", "--ip6-proto", "--ip6-dport", "--ip6-src")),
                List.of(List.of("ebtables-save")));
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public List<String> interpreter() {
        return List.of("sh");
    }

    @Override
    public String script(FirewallAllowList rules) {
        List<String> lines = new ArrayList<>(List.of("set -e"));
        for (String program : programs()) {
            lines.add(program + " -F " + CHAIN + " 2>/dev/null || " + program + " -N " + CHAIN
                    + (isBridge ? " -P RETURN" : ""));
            if (!isBridge) {
                lines.add(program + " -A " + CHAIN + ' ' + LOOPBACK);
            }
            families.stream()
                    .filter(family -> family.program().equals(program))
                    .forEach(family -> append(family, rules, lines));
            lines.add(program + " -D " + JUMP + " 2>/dev/null || :");
            lines.add(program + " -I INPUT 1 -j " + CHAIN);
        }
        return String.join("\n", lines) + '\n';
    }

    private static void append(Family family, FirewallAllowList rules, List<String> lines) {
        for (FirewallPort port : rules.ports()) {
            String match = "%s -A %s %s%s %s %s %d"
                    .formatted(
                            family.program(),
                            CHAIN,
                            family.selector(),
                            family.protocol(),
                            port.protocol(),
                            family.port(),
                            port.number());
            rules.sources(port, family.isV6())
                    .forEach(source -> lines.add(match + ' ' + family.source() + ' ' + source.text() + " -j RETURN"));
            lines.add(match + " -j DROP");
        }
    }

    @Override
    public String removal() {
        return programs().stream()
                .map(program -> """
                        while %1$s -D %2$s 2>/dev/null; do :; done
                        if %1$s -F %3$s 2>/dev/null; then %1$s -X %3$s; fi
                        """.formatted(program, JUMP, CHAIN))
                .collect(Collectors.joining("", "set -e\n", ""));
    }

    private List<String> programs() {
        return families.stream().map(Family::program).distinct().toList();
    }

    @Override
    public List<List<String>> listings() {
        return listings;
    }

    @Override
    public Optional<LoadedFirewallRules> read(List<String> outputs) {
        if (outputs.stream()
                .flatMap(String::lines)
                .noneMatch(line -> line.equals("-N " + CHAIN) || line.startsWith(':' + CHAIN + ' '))) {
            return Optional.empty();
        }
        LoadedFirewallRules loaded = new LoadedFirewallRules();
        String prefix = "-A " + CHAIN + ' ';
        for (int i = 0; i < outputs.size(); i++) {
            List<String> lines = outputs.get(i).lines().map(String::strip).toList();
            if (!lines.contains("-A " + JUMP)) {
                loaded.unhooked();
            }
            for (String line : lines) {
                if (line.startsWith(prefix) && !line.equals(prefix + LOOPBACK)) {
                    read(
                            line.substring(prefix.length()),
                            families.get(isBridge && line.contains("-p IPv6") ? 1 : i),
                            loaded);
                }
            }
        }
        return Optional.of(loaded);
    }

    private void read(String rule, Family family, LoadedFirewallRules loaded) {
        Map<String, String> options = new HashMap<>();
        OPTION.matcher(rule).results().forEach(option -> options.put(option.group(1), option.group(2)));
        String protocol = String.valueOf(options.remove(family.protocol()));
        String number = String.valueOf(options.remove(family.port()));
        String source = options.remove(family.source());
        String target = options.remove("-j");
        options.remove(isBridge ? "-p" : "-m");
        if (!options.isEmpty()
                || !protocol.matches("udp|tcp")
                || !number.matches("\\d{1,5}")
                || !(source == null ? "DROP" : "RETURN").equals(target)) {
            loaded.foreign(rule);
        } else if (source == null) {
            loaded.drop(new FirewallPort(protocol, Integer.parseInt(number)), family.isV6());
        } else {
            loaded.accept(new FirewallPort(protocol, Integer.parseInt(number)), withPrefixLength(source));
        }
    }

    /** Converts a netmask, which some releases of ebtables print, into a prefix length. */
    private static String withPrefixLength(String source) {
        int slash = source.indexOf('/');
        IpAddress mask = slash < 0 ? null : IpAddress.parse(source.substring(slash + 1));
        return mask == null ? source : source.substring(0, slash + 1) + new BigInteger(1, mask.toBytes()).bitCount();
    }
}

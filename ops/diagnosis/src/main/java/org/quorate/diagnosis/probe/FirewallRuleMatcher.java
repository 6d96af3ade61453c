package org.quorate.diagnosis.probe;

import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.base.IpAddress;

/** Determines whether a rule, in nftables syntax, matches a new UDP packet of the cluster on one path. */
final class FirewallRuleMatcher {
    /** Matches one condition of a rule: the field, an optional negation, and a value or a set of values. */
    private static final Pattern TEST = Pattern.compile(
            "\\b(ip6? [sd]addr|(?:udp|tcp|th) [sd]port|[io]if(?:name)?|meta l4proto|ip protocol|ip6 nexthdr|ct state|icmp(?:v6)? type) (!= )?(\\{[^}]*}|\\S+)");

    private static final Pattern HARMLESS =
            Pattern.compile("\\b(counter|accept|return|drop|reject( with .*)?|(jump|goto) \\S+)\\b|\\s");

    private final String text;
    private boolean isPossible = true;
    private boolean isCertain;

    FirewallRuleMatcher(String rule, NetworkPath networkPath, List<String> interfaces, boolean outgoing) {
        text = rule.replaceAll("(comment|prefix) \"[^\"]*\"", "").replace("\"", "");
        Matcher test = TEST.matcher(text);
        isCertain = HARMLESS.matcher(test.replaceAll("")).replaceAll("").isEmpty();
        test.reset();
        while (test.find()) {
            String what = test.group(1);
            List<String> values = List.of(test.group(3).replaceAll("[{} ]", "").split(","));
            if (networkPath.isOfQnetd() && isOpen(what, values, outgoing)) {
                continue;
            }
            if (test.group(3).startsWith("@")) {
                isCertain = false;
            } else {
                boolean holds =
                        values.stream().anyMatch(value -> holds(what, value, networkPath, interfaces, outgoing));
                isPossible &= holds == (test.group(2) == null);
            }
            isPossible &= !what.startsWith(networkPath.isOfQnetd() ? "udp" : "tcp")
                    && !what.startsWith("icmp")
                    && !what.startsWith(networkPath.to().isV6() ? "ip " : "ip6 ");
        }
        isPossible &= !text.contains("tcp flags");
    }

    String text() {
        return text;
    }

    boolean isPossible() {
        return isPossible;
    }

    boolean isCertain() {
        return isCertain;
    }

    boolean says(String verdict) {
        return List.of(text.split(" ")).contains(verdict);
    }

    /** Returns whether a condition counts as met for qnetd, because its clients' addresses and interfaces are unknown. */
    private static boolean isOpen(String what, List<String> values, boolean outgoing) {
        return (what.contains("if") && !values.equals(List.of("lo")))
                || (what.endsWith("addr") && !outgoing && !values.getFirst().matches("127\\..*|::1"));
    }

    private static boolean holds(
            String what, String value, NetworkPath networkPath, List<String> interfaces, boolean outgoing) {
        if (what.endsWith("addr")) {
            return covers(value, what.endsWith("saddr") == outgoing ? networkPath.from() : networkPath.to());
        }
        if (what.endsWith("port")) {
            String[] ends = value.split("-");
            return value.matches("\\d{1,5}(-\\d{1,5})?")
                    && networkPath.port() >= Long.parseLong(ends[0])
                    && networkPath.port() <= Long.parseLong(ends[ends.length - 1]);
        }
        if (what.contains("if")) {
            return interfaces.stream()
                    .anyMatch(
                            name -> value.endsWith("*") ? name.startsWith(value.replace("*", "")) : name.equals(value));
        }
        // With --numeric-protocol, nft prints UDP as 17.
        return (networkPath.isOfQnetd() ? List.of("tcp", "6", "new") : List.of("udp", "17", "new")).contains(value);
    }

    private static boolean covers(String value, IpAddress address) {
        String[] range = value.split("-");
        String[] net = range[0].split("/");
        IpAddress first = IpAddress.parse(net[0]);
        IpAddress last = IpAddress.parse(range.length > 1 ? range[1] : net[0]);
        if (first == null || last == null || first.isV6() != address.isV6()) {
            return false;
        }
        int hostBits = net.length > 1 && net[1].matches("\\d{1,3}")
                ? 8 * address.toBytes().length - Integer.parseInt(net[1])
                : 0;
        BigInteger own = number(address).shiftRight(hostBits);
        return own.compareTo(number(first).shiftRight(hostBits)) >= 0
                && own.compareTo(number(last).shiftRight(hostBits)) <= 0;
    }

    private static BigInteger number(IpAddress address) {
        return new BigInteger(1, address.toBytes());
    }

    /**
     * Translates an iptables rule into nftables syntax.
     *
     * @param rule the text that iptables-save prints after the chain name
     */
    static String inNftablesWords(String rule) {
        Map<String, String> names = Map.of(
                "-s",
                "ip saddr",
                "-d",
                "ip daddr",
                "-i",
                "iifname",
                "-o",
                "oifname",
                "-p",
                "meta l4proto",
                "--dport",
                "th dport",
                "--dports",
                "th dport",
                "--sport",
                "th sport",
                "--ctstate",
                "ct state",
                "--state",
                "ct state");
        String plain = rule.replaceAll("--comment (\"[^\"]*\"|\\S+)|-m \\S+", "");
        return Pattern.compile("(! )?(?<![\\w-])(--?[a-z-]+) (\\S+)")
                .matcher(plain)
                .replaceAll(option -> Matcher.quoteReplacement(
                        switch (option.group(2)) {
                            case "-j", "-g" ->
                                option.group(3).matches("ACCEPT|DROP|REJECT|RETURN")
                                        ? option.group(3).toLowerCase(Locale.ROOT)
                                        : "jump " + option.group(3);
                            default ->
                                names.getOrDefault(option.group(2), option.group(2))
                                        + (option.group(1) == null ? " " : " != ")
                                        + option.group(3)
                                                .toLowerCase(Locale.ROOT)
                                                .replace(':', '-')
                                                .replace('+', '*');
                        }))
                .replaceAll(" +", " ")
                .strip();
    }
}

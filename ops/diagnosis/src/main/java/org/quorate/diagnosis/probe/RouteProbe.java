package org.quorate.diagnosis.probe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.base.IpAddress;
import org.quorate.base.Subnet;
import org.quorate.diagnosis.fact.NetworkFacts.Route;

/** Asks the kernel how it routes corosync's packets. The query has their source, protocol and ports, so that policy rules apply. */
final class RouteProbe {
    private static final String RULES = "rule show";
    /** The protocol is given by its number, because ip looks names up in /etc/protocols, which a minimal system lacks. */
    private static final int UDP = 17;

    private static final List<String> REJECTING = List.of("blackhole", "unreachable", "prohibit");

    private RouteProbe() {}

    /** Returns the queries for paths of one address family. */
    static List<String> queries(List<NetworkPath> paths) {
        List<String> queries = new ArrayList<>(List.of(RULES, "neigh show"));
        for (NetworkPath path : paths) {
            queries.add(lookup(path, ""));
            queries.add(lookup(path, "fibmatch "));
        }
        return queries;
    }

    private static String lookup(NetworkPath path, String option) {
        return "route get " + option + ConfigFileProbe.numeric(path.to()) + " from "
                + ConfigFileProbe.numeric(path.from())
                + (path.to().scopeId() == 0 ? "" : " oif " + path.device())
                + " ipproto " + UDP + " sport " + path.port() + " dport " + path.port();
    }

    /** Returns the routes. A path is left out if {@code ip} has failed for another reason than the route. */
    static List<Route> read(List<NetworkPath> paths, IpBatch answers, ProbeDeadline deadline) throws IOException {
        List<JsonNode> rules = answers.entries(RULES, _ -> true);
        List<JsonNode> neighbours = answers.entries("neigh show", _ -> true);
        List<JsonNode> rejecting = List.of();
        if (paths.stream().anyMatch(path -> !answers.error(lookup(path, "")).isEmpty())) {
            rejecting = rejectingRoutes(paths.getFirst().family(), deadline);
        }
        List<Route> routes = new ArrayList<>();
        for (NetworkPath path : paths) {
            String error = answers.error(lookup(path, ""));
            if (error.isEmpty()) {
                routes.add(found(path, answers, rules, neighbours));
            } else if (error.startsWith("RTNETLINK")) {
                rejected(path, error, rejecting, rules).ifPresent(routes::add);
            }
        }
        return routes;
    }

    private static List<JsonNode> rejectingRoutes(String family, ProbeDeadline deadline) throws IOException {
        List<String> queries = REJECTING.stream()
                .map(type -> "route show table all type " + type)
                .toList();
        IpBatch answers = IpBatch.run(family, queries, deadline);
        List<JsonNode> routes = new ArrayList<>();
        for (String query : queries) {
            routes.addAll(answers.entries(query, _ -> true));
        }
        return routes;
    }

    private static Route found(NetworkPath path, IpBatch answers, List<JsonNode> rules, List<JsonNode> neighbours)
            throws IOException {
        JsonNode route = first(answers.entries(lookup(path, ""), _ -> true));
        String device = route.path("dev").asText();
        String gateway = route.path("gateway").asText(route.at("/via/host").asText());
        String nextHop = gateway.isEmpty() ? ConfigFileProbe.numeric(path.to()) : gateway;
        JsonNode neighbour = first(neighbours.stream()
                .filter(each -> each.path("dst").asText().equals(nextHop)
                        && each.path("dev").asText().equals(device))
                .toList());
        return new Route(
                path.node(),
                path.link(),
                route.path("type").asText(Route.UNICAST),
                device,
                gateway,
                table(route),
                rule(path, rules, "table", table(route)),
                first(answers.entries(lookup(path, "fibmatch "), _ -> true))
                        .path("dst")
                        .asText(),
                neighbour.path("lladdr").asText(),
                neighbour.at("/state/0").asText());
    }

    private static Optional<Route> rejected(
            NetworkPath path, String error, List<JsonNode> rejecting, List<JsonNode> rules) {
        String type = switch (error.substring(error.indexOf(':') + 1).strip()) {
            case "Invalid argument" -> "blackhole";
            case "No route to host" -> "unreachable";
            case "Permission denied" -> "prohibit";
            case "Network is unreachable" -> Route.MISSING;
            default -> "";
        };
        JsonNode route = rejecting.stream()
                .filter(each -> each.path("type").asText().equals(type) && covers(each, "dst", path.to()))
                .filter(each -> table(each).isEmpty()
                        || !rule(path, rules, "table", table(each)).isEmpty())
                .max(Comparator.comparingInt(
                        each -> subnet(each, "dst").map(Subnet::prefixBits).orElse(0)))
                .orElse(MissingNode.getInstance());
        String rule = route.isMissingNode()
                ? rule(path, rules, "action", type.equals(Route.MISSING) ? "unreachable" : type)
                : rule(path, rules, "table", table(route));
        // A kernel that does not understand the query also answers "Invalid argument".
        if (type.isEmpty() || (type.equals("blackhole") && route.isMissingNode() && rule.isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(new Route(
                path.node(),
                path.link(),
                type,
                "",
                "",
                table(route),
                rule,
                route.path("dst").asText(),
                "",
                ""));
    }

    private static String table(JsonNode route) {
        String table = route.path("table").asText();
        return table.equals("main") ? "" : table;
    }

    /** Returns the first policy rule that has this table or action, and whose addresses do not exclude the path. */
    private static String rule(NetworkPath path, List<JsonNode> rules, String member, String value) {
        return rules.stream()
                .filter(rule -> !value.isEmpty() && rule.path(member).asText().equals(value))
                .filter(rule -> rule.has("not") || (covers(rule, "src", path.from()) && covers(rule, "dst", path.to())))
                .findFirst()
                .map(RouteProbe::ruleText)
                .orElse("");
    }

    private static String ruleText(JsonNode rule) {
        StringBuilder text = new StringBuilder(rule.path("priority").asText() + ':' + (rule.has("not") ? " not" : ""));
        for (String member : List.of("src", "dst", "fwmark", "ipproto", "sport", "dport", "table", "action")) {
            String word = switch (member) {
                case "src" -> " from ";
                case "dst" -> " to ";
                case "table" -> " lookup ";
                case "action" -> " ";
                default -> ' ' + member + ' ';
            };
            if (rule.has(member)) {
                text.append(word).append(withLength(rule, member));
            }
        }
        return text.toString();
    }

    private static String withLength(JsonNode entry, String member) {
        JsonNode length = entry.path(member + "len");
        return entry.path(member).asText() + (length.isMissingNode() ? "" : '/' + length.asText());
    }

    private static Optional<Subnet> subnet(JsonNode entry, String member) {
        return Subnet.parseAnyPrefix(withLength(entry, member));
    }

    /** A member that is missing, {@code all} or {@code default} covers every address. */
    private static boolean covers(JsonNode entry, String member, IpAddress address) {
        return subnet(entry, member).map(each -> each.contains(address)).orElse(true);
    }

    private static JsonNode first(List<JsonNode> entries) {
        return entries.isEmpty() ? MissingNode.getInstance() : entries.getFirst();
    }
}

package org.quorate.diagnosis.probe;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.NetworkFacts.Device;

/** Describes interfaces and the bridges, bonds and ports below them. */
final class DeviceStackProbe {
    static final String QUERY = "link show";

    private static final int MAX_DEVICES = 64;
    private static final int MAX_MACS = 256;
    private static final List<String> WITH_PARENT = List.of("vlan", "macvlan", "ipvlan", "macsec");
    private static final Pattern FILTERING_QDISC = Pattern.compile("(?m)^qdisc (?:ingress|clsact) \\S+ dev (\\S+)");
    private static final Pattern DISCARDING_ACTION = Pattern.compile(
            "gact action drop|police \\S+ rate \\S+|mirred \\(\\w+ Redirect[^)]*\\)|\\bbpf\\b.*direct-action");

    private final Map<String, JsonNode> links = new LinkedHashMap<>();

    /**
     * Reads the answer to {@link #QUERY}.
     *
     * @param wanted the interfaces that are kept even if they are named like those of guests
     */
    DeviceStackProbe(IpBatch answers, Collection<String> wanted) throws IOException {
        for (JsonNode link :
                answers.entries(QUERY, each -> wanted.contains(name(each)) || !InterfaceProbe.isOfGuest(name(each)))) {
            links.put(name(link), link);
        }
    }

    private static String name(JsonNode link) {
        return link.path("ifname").asText();
    }

    private static String kind(JsonNode link) {
        return link.at("/linkinfo/info_kind").asText();
    }

    private static String mac(JsonNode link) {
        return link.path("link_type").asText().equals("ether")
                ? link.path("address").asText()
                : "";
    }

    List<String> macs() {
        return links.values().stream()
                .flatMap(link -> Stream.of(mac(link), link.path("permaddr").asText()))
                .filter(mac -> !mac.isEmpty())
                .distinct()
                .limit(MAX_MACS)
                .toList();
    }

    /**
     * Returns the interfaces and all devices below them.
     *
     * @param withFilters whether to run {@code tc} as well
     */
    List<Device> devices(Collection<String> tops, boolean withFilters, ProbeDeadline deadline) throws IOException {
        List<String> filtering = withFilters && ProbeSubprocess.exists("tc")
                ? FILTERING_QDISC
                        .matcher(ProbeSubprocess.output(deadline, "tc", "qdisc", "show"))
                        .results()
                        .map(line -> line.group(1))
                        .toList()
                : List.of();
        List<String> names = new ArrayList<>(tops.stream().distinct().toList());
        List<Device> devices = new ArrayList<>();
        for (int next = 0; next < names.size() && devices.size() < MAX_DEVICES; next++) {
            String name = names.get(next);
            JsonNode link = links.get(name);
            if (link != null) {
                boolean filters = filtering.contains(name);
                Device device = device(
                        link,
                        filters ? filter(name, "ingress", deadline) : "",
                        filters ? filter(name, "egress", deadline) : "");
                devices.add(device);
                names.addAll(device.lower().stream()
                        .filter(each -> !names.contains(each))
                        .toList());
            }
        }
        return devices;
    }

    private Device device(JsonNode link, String ingressFilter, String egressFilter) {
        List<String> flags =
                link.path("flags").valueStream().map(JsonNode::asText).toList();
        boolean isBridgePort = link.at("/linkinfo/info_slave_kind").asText().equals("bridge");
        return new Device(
                name(link),
                link.path("link_type").asText().equals("ppp") ? "ppp" : kind(link),
                mac(link),
                flags.contains("UP"),
                flags.contains("LOWER_UP"),
                link.path("mtu").asInt(),
                lower(link),
                kind(link).equals("vlan") ? link.at("/linkinfo/info_data/id").asInt() : 0,
                isBridgePort ? link.at("/linkinfo/info_slave_data/state").asText() : "",
                link.at("/stats64/rx/errors").asLong()
                        + link.at("/stats64/tx/errors").asLong(),
                Math.max(reversePathFilter("all"), reversePathFilter(name(link))) == 1,
                ingressFilter,
                egressFilter);
    }

    private List<String> lower(JsonNode link) {
        if (WITH_PARENT.contains(kind(link)) && link.hasNonNull("link")) {
            return List.of(link.path("link").asText());
        }
        return links.values().stream()
                .filter(port -> port.path("master").asText().equals(name(link)))
                .map(DeviceStackProbe::name)
                .limit(MAX_DEVICES)
                .toList();
    }

    private static int reversePathFilter(String name) {
        String mode = ProcAndSysFiles.text(Path.of("/proc/sys/net/ipv4/conf", name, "rp_filter"));
        return mode.matches("\\d") ? Integer.parseInt(mode) : 0;
    }

    private static String filter(String name, String direction, ProbeDeadline deadline) throws IOException {
        return DISCARDING_ACTION
                .matcher(ProbeSubprocess.output(deadline, "tc", "filter", "show", "dev", name, direction))
                .results()
                .map(MatchResult::group)
                .findFirst()
                .orElse("");
    }
}

package org.quorate.diagnosis.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.Doctor;
import org.quorate.diagnosis.DoctorReport;
import org.quorate.diagnosis.check.quorum.SplitBrainCheck;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.CollectedLogLine;
import org.quorate.diagnosis.fact.ConfigFileFacts;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.CpuAndMemoryFacts;
import org.quorate.diagnosis.fact.DiskFacts;
import org.quorate.diagnosis.fact.InterfaceFacts;
import org.quorate.diagnosis.fact.LinkFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.PingResult;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.UnknownReason;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.history.LogEventExtractor;
import org.quorate.diagnosis.probe.FactsJson;

/** Builds the facts of a healthy cluster with two links, into which a test injects faults. Node 1 is the local node. */
public final class FakeClusterFacts {
    public static final long NOW = 1_800_000_000_000L;
    public static final String RESTART = " && systemctl restart corosync";

    private static final long LONG_AGO = 86_400_000;

    private final List<Long> ids;
    private final Map<Long, JsonNode> nodes = new TreeMap<>();
    private final Map<Long, List<CollectedLogLine>> logs = new HashMap<>();
    private final Set<Long> unproven = new HashSet<>();
    private final Map<Long, Long> skews = new HashMap<>();

    public FakeClusterFacts(int count) {
        ids = LongStream.rangeClosed(1, count).boxed().toList();
        ids.forEach(id -> nodes.put(id, FactsJson.write(healthy(id))));
    }

    public static String confOf1To3(String then) {
        return "scp -p /etc/corosync/corosync.conf root@10.77.0.3:/etc/corosync/corosync.conf.new"
                + " && ssh root@10.77.0.3 'mv -b /etc/corosync/corosync.conf.new /etc/corosync/corosync.conf" + then
                + "'";
    }

    public static String keyOf2To1(String then) {
        return "scp -p root@10.77.0.2:/etc/corosync/authkey /etc/corosync/authkey.new"
                + " && mv -b /etc/corosync/authkey.new /etc/corosync/authkey" + then;
    }

    private static String address(long id, int link) {
        return "10.77." + link + '.' + id;
    }

    private CorosyncSettings settings() {
        long token = 3000 + 650L * Math.max(0, ids.size() - 2);
        Map<String, String> values = new TreeMap<>(Map.of(
                "totem.cluster_name",
                "ward",
                "totem.config_version",
                "3",
                "totem.transport",
                "knet",
                "totem.crypto_cipher",
                "aes256",
                "totem.crypto_hash",
                "sha256",
                "totem.keyfile",
                "/etc/corosync/authkey",
                "totem.token",
                "" + token,
                "totem.consensus",
                "" + token * 6 / 5));
        for (long id : ids) {
            Map.of(
                            "nodeid",
                            "" + id,
                            "name",
                            "pvhp" + id,
                            "quorum_votes",
                            "1",
                            "ring0_addr",
                            address(id, 0),
                            "ring1_addr",
                            address(id, 1))
                    .forEach((key, value) -> values.put("nodelist.node." + (id - 1) + '.' + key, value));
        }
        return new CorosyncSettings(values);
    }

    private NodeFacts healthy(long id) {
        List<LinkFacts> links = new ArrayList<>();
        List<PingResult> echoes = new ArrayList<>();
        List<InterfaceFacts> adapters = new ArrayList<>();
        for (long other : ids) {
            for (int link = 0; link < 2; link++) {
                if (other == id) {
                    adapters.add(new InterfaceFacts(
                            "eth" + link, true, true, 1500, Map.of(address(id, link), 24), false, List.of(), ""));
                } else {
                    links.add(new LinkFacts(
                            other,
                            link,
                            address(id, link),
                            address(other, link),
                            true,
                            1397,
                            300,
                            1,
                            900,
                            899,
                            900,
                            null));
                    echoes.add(new PingResult(other, link, 50, 50, 200, 40, 1500, 1500));
                }
            }
        }
        RingFacts.Votes votes = new RingFacts.Votes(
                ids.size(),
                ids.size(),
                ids.size() / 2 + 1,
                List.of("quorate"),
                0,
                ids.stream().collect(Collectors.toMap(each -> each, _ -> 1L)));
        return NodeFacts.builder("pvhp" + id, NOW)
                .nodeId(id)
                .version("0.1.0")
                .conf(new ConfigFileFacts(
                        "/etc/corosync/corosync.conf", NOW - LONG_AGO, settings(), "", Map.of(), "aa", List.of()))
                .ring(new RingFacts(
                        settings(),
                        "1.5",
                        true,
                        ids,
                        votes,
                        links,
                        Map.of(),
                        List.of(),
                        List.of(),
                        Map.of(RingFacts.TREE_GROUP, ids)))
                .programs(List.of(
                        new ProcessFacts(ProcessFacts.ENGINE, 100 * id, true, false, LONG_AGO, 100_000, 0, 1),
                        new ProcessFacts(ProcessFacts.FILES, 100 * id + 1, true, false, LONG_AGO, 90_000, 0, 1)))
                .units(Stream.of(SystemdUnitFacts.FILES, SystemdUnitFacts.ENGINE, SystemdUnitFacts.API)
                        .map(name ->
                                new SystemdUnitFacts(name, "active", LONG_AGO, "success", 0, true, false, false, ""))
                        .toList())
                .adapters(adapters)
                .echoes(echoes)
                .disks(List.of(new DiskFacts("/var/lib/corosync", "/var", 50L << 30, 100L << 30, false, 3)))
                .machine(new CpuAndMemoryFacts(4, 0.2, "performance", "acpi-cpufreq", 8_000_000, null))
                .tree(new PmxcfsFacts(
                        "/etc/pve",
                        PmxcfsFacts.State.WRITABLE,
                        settings(),
                        Map.of(),
                        Map.of("pvhp1", 0),
                        "",
                        false,
                        false,
                        40_000,
                        100,
                        0))
                .build();
    }

    private JsonNode json(long id) {
        return Objects.requireNonNull(nodes.get(id));
    }

    /**
     * Sets one value in a node's facts.
     *
     * @param pointer a JSON pointer into the facts
     */
    public FakeClusterFacts set(long id, String pointer, @Nullable Object value) {
        JsonPointer path = JsonPointer.compile(pointer);
        ((ObjectNode) json(id).at(path.head()))
                .set(path.last().getMatchingProperty(), FactsJson.MAPPER.valueToTree(value));
        return this;
    }

    public FakeClusterFacts all(String pointer, Object value) {
        nodes.keySet().forEach(id -> set(id, pointer, value));
        return this;
    }

    /** Sets a key in corosync.conf only. */
    public FakeClusterFacts file(long id, String key, String value) {
        return set(id, "/conf/settings/values/" + key, value);
    }

    /** Sets a key in both corosync.conf and the running configuration. */
    public FakeClusterFacts conf(long id, String key, String value) {
        return file(id, key, value).set(id, "/ring/settings/values/" + key, value);
    }

    public FakeClusterFacts confAll(String key, String value) {
        ids.forEach(id -> conf(id, key, value));
        ids.stream()
                .filter(id -> json(id).hasNonNull("tree"))
                .forEach(id -> set(id, "/tree/settings/values/" + key, value));
        return this;
    }

    /** Changes one member in every report about a node's link, from either end. */
    private FakeClusterFacts ways(String list, long id, int link, String member, Object value) {
        nodes.forEach((teller, facts) -> facts.at(list).forEach(way -> {
            if (way.path("link").asInt() == link
                    && (teller == id || way.path("node").asLong() == id)) {
                ((ObjectNode) way).set(member, FactsJson.MAPPER.valueToTree(value));
            }
        }));
        return this;
    }

    public FakeClusterFacts echoes(long id, int link, String member, int value) {
        return ways("/echoes", id, link, member, value);
    }

    public FakeClusterFacts down(long id, int link) {
        return ways("/ring/links", id, link, "connected", false);
    }

    /** Puts the node into a partition of its own. */
    public FakeClusterFacts out(long id) {
        List<Long> rest = ids.stream().filter(each -> each != id).toList();
        for (long each : ids) {
            List<Long> members = each == id ? List.of(id) : rest;
            set(each, "/ring/members", members)
                    .set(each, "/ring/votes/total", members.size())
                    .set(each, "/ring/quorate", each != id);
            set(each, "/ring/votes/of_members", members.stream().collect(Collectors.toMap(member -> member, _ -> 1)));
        }
        return down(id, 0).down(id, 1);
    }

    public FakeClusterFacts noEngine(long id) {
        ((ArrayNode) json(id).path("programs")).remove(0);
        return out(id).set(id, "/ring", null).set(id, "/units/1/state", "inactive");
    }

    public FakeClusterFacts late(long id) {
        return set(id, "/ring", null).set(id, "/unknown", Map.of(NodeFacts.RING, UnknownReason.TIMED_OUT));
    }

    /** Makes the node unreachable for queries. */
    public FakeClusterFacts silent(long id) {
        nodes.remove(id);
        return this;
    }

    /** Makes the node's answer unauthenticated. */
    public FakeClusterFacts unproven(long id) {
        unproven.add(id);
        return this;
    }

    public FakeClusterFacts skew(long id, long millis) {
        skews.put(id, millis);
        return this;
    }

    public FakeClusterFacts log(long id, long agoMs, String text) {
        List<CollectedLogLine> log = logs.computeIfAbsent(id, _ -> new ArrayList<>());
        log.add(new CollectedLogLine(NOW - agoMs, "notice", text));
        return set(id, "/events", LogEventExtractor.events(log));
    }

    public ClusterFacts facts() {
        List<NodeQueryResult> answers = new ArrayList<>();
        try {
            for (long id : ids) {
                NodeFacts facts = nodes.containsKey(id) ? FactsJson.read(json(id)) : null;
                answers.add(new NodeQueryResult(
                        id,
                        "pvhp" + id,
                        facts,
                        address(id, 0),
                        facts == null ? "no route" : "",
                        skews.getOrDefault(id, 0L),
                        unproven.contains(id)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new ClusterFacts(
                new RespondingNode(
                        1, "pvhp1", Objects.requireNonNull(answers.getFirst().facts())),
                answers,
                null);
    }

    public DoctorReport report() {
        return Doctor.examine(facts(), false);
    }

    /**
     * Returns the first finding, after asserting that it comes from this check and that no symptom is left unexplained.
     */
    public Finding first(HealthCheck check, Severity severity) {
        DoctorReport report = report();
        List<Finding> all = Stream.concat(report.findings().stream(), report.notes().stream())
                .toList();
        assertThat(report.unknown()).noneMatch(line -> line.contains("has failed"));
        assertThat(all).as("findings").isNotEmpty();
        assertThat(all.getFirst().code()).as("%s", all).isEqualTo(check.code());
        assertThat(all.getFirst().severity()).isEqualTo(severity);
        if (!(check instanceof SplitBrainCheck)) {
            assertThat(all)
                    .noneMatch(later -> List.of(DoctorCheckStage.SYMPTOM, DoctorCheckStage.UNEXPLAINED)
                                    .contains(later.stage())
                            && !later.code().equals(check.code()));
        }
        return all.getFirst();
    }
}

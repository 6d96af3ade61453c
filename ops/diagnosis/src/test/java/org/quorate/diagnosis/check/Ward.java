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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.Doctor;
import org.quorate.diagnosis.Report;
import org.quorate.diagnosis.check.quorum.SplitBrain;
import org.quorate.diagnosis.fact.Adapter;
import org.quorate.diagnosis.fact.Answer;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.Conf;
import org.quorate.diagnosis.fact.Disk;
import org.quorate.diagnosis.fact.Echo;
import org.quorate.diagnosis.fact.Link;
import org.quorate.diagnosis.fact.LogLine;
import org.quorate.diagnosis.fact.Machine;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.Program;
import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.fact.Settings;
import org.quorate.diagnosis.fact.Tree;
import org.quorate.diagnosis.fact.Unit;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.gather.FactsJson;
import org.quorate.diagnosis.history.LogReading;

/** Builds the facts of a healthy cluster with two links, into which a test injects faults. Node 1 is the local node. */
public final class Ward {
    public static final long NOW = 1_800_000_000_000L;
    public static final String RESTART = " && systemctl restart corosync";

    private static final long LONG_AGO = 86_400_000;

    private final List<Long> ids;
    private final Map<Long, JsonNode> nodes = new TreeMap<>();
    private final Map<Long, List<LogLine>> logs = new HashMap<>();
    private final Map<Long, Long> skews = new HashMap<>();

    public Ward(int count) {
        ids = LongStream.rangeClosed(1, count).boxed().toList();
        ids.forEach(id -> nodes.put(id, FactsJson.write(healthy(id))));
    }

    public static String confOf1To3(String then) {
        return "ssh -t root@10.77.0.3 'scp -p root@10.77.0.1:/etc/corosync/corosync.conf /etc/corosync/corosync.conf.new"
                + " && mv -b /etc/corosync/corosync.conf.new /etc/corosync/corosync.conf" + then + "'";
    }

    public static String keyOf2To1(String then) {
        return "scp -p root@10.77.0.2:/etc/corosync/authkey /etc/corosync/authkey.new"
                + " && mv -b /etc/corosync/authkey.new /etc/corosync/authkey" + then;
    }

    private static String address(long id, int link) {
        return "10.77." + link + '.' + id;
    }

    private Settings settings() {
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
        return new Settings(values);
    }

    private NodeFacts healthy(long id) {
        List<Link> links = new ArrayList<>();
        List<Echo> echoes = new ArrayList<>();
        List<Adapter> adapters = new ArrayList<>();
        for (long other : ids) {
            for (int link = 0; link < 2; link++) {
                if (other == id) {
                    adapters.add(new Adapter(
                            "eth" + link, true, true, 1500, Map.of(address(id, link), 24), false, List.of(), ""));
                } else {
                    links.add(new Link(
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
                    echoes.add(new Echo(other, link, 50, 50, 200, 40, 1500, 1500));
                }
            }
        }
        Ring.Votes votes = new Ring.Votes(
                ids.size(),
                ids.size(),
                ids.size() / 2 + 1,
                List.of("quorate"),
                0,
                ids.stream().collect(Collectors.toMap(each -> each, _ -> 1L)));
        return new NodeFacts(
                id,
                "pvhp" + id,
                "0.1.0",
                NOW,
                new Conf("/etc/corosync/corosync.conf", NOW - LONG_AGO, settings(), "", Map.of(), "aa"),
                new Ring(
                        settings(),
                        "1.5",
                        true,
                        ids,
                        votes,
                        links,
                        Map.of(),
                        List.of(),
                        List.of(),
                        Map.of(Ring.TREE_GROUP, ids)),
                List.of(
                        new Program(Program.ENGINE, 100 * id, true, false, LONG_AGO, 100_000, 0, 1),
                        new Program(Program.FILES, 100 * id + 1, true, false, LONG_AGO, 90_000, 0, 1)),
                Stream.of(Unit.FILES, Unit.ENGINE, Unit.API)
                        .map(name -> new Unit(name, "active", LONG_AGO, "success", 0, true, false, false, ""))
                        .toList(),
                adapters,
                echoes,
                List.of(),
                List.of(new Disk("/var/lib/corosync", "/var", 50L << 30, 100L << 30, false, 3)),
                new Machine(4, 0.2, "performance", "acpi-cpufreq", 8_000_000),
                new Tree(
                        "/etc/pve",
                        Tree.State.WRITABLE,
                        settings(),
                        Map.of(),
                        Map.of("pvhp1", 0),
                        "",
                        false,
                        false,
                        40_000,
                        100,
                        0),
                null,
                List.of(),
                List.of(),
                Map.of());
    }

    private JsonNode json(long id) {
        return Objects.requireNonNull(nodes.get(id));
    }

    /**
     * Sets one value in a node's facts.
     *
     * @param pointer a JSON pointer into the facts
     */
    public Ward set(long id, String pointer, @Nullable Object value) {
        JsonPointer path = JsonPointer.compile(pointer);
        ((ObjectNode) json(id).at(path.head()))
                .set(path.last().getMatchingProperty(), FactsJson.MAPPER.valueToTree(value));
        return this;
    }

    public Ward all(String pointer, Object value) {
        nodes.keySet().forEach(id -> set(id, pointer, value));
        return this;
    }

    /** Sets a key in corosync.conf only. */
    public Ward file(long id, String key, String value) {
        return set(id, "/conf/settings/values/" + key, value);
    }

    /** Sets a key in both corosync.conf and the running configuration. */
    public Ward conf(long id, String key, String value) {
        return file(id, key, value).set(id, "/ring/settings/values/" + key, value);
    }

    public Ward confAll(String key, String value) {
        ids.forEach(id -> conf(id, key, value));
        return this;
    }

    /** Changes one member in every report about a node's link, from either end. */
    private Ward ways(String list, long id, int link, String member, Object value) {
        nodes.forEach((teller, facts) -> facts.at(list).forEach(way -> {
            if (way.path("link").asInt() == link
                    && (teller == id || way.path("node").asLong() == id)) {
                ((ObjectNode) way).set(member, FactsJson.MAPPER.valueToTree(value));
            }
        }));
        return this;
    }

    public Ward echoes(long id, int link, String member, int value) {
        return ways("/echoes", id, link, member, value);
    }

    public Ward down(long id, int link) {
        return ways("/ring/links", id, link, "connected", false);
    }

    /** Puts the node into a partition of its own. */
    public Ward out(long id) {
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

    public Ward noEngine(long id) {
        ((ArrayNode) json(id).path("programs")).remove(0);
        return out(id).set(id, "/ring", null).set(id, "/units/1/state", "inactive");
    }

    public Ward late(long id) {
        return set(id, "/ring", null).set(id, "/unknown", Map.of(NodeFacts.RING, NodeFacts.LATE));
    }

    /** Makes the node unreachable for queries. */
    public Ward silent(long id) {
        nodes.remove(id);
        return this;
    }

    public Ward skew(long id, long millis) {
        skews.put(id, millis);
        return this;
    }

    public Ward log(long id, long agoMs, String text) {
        List<LogLine> log = logs.computeIfAbsent(id, _ -> new ArrayList<>());
        log.add(new LogLine(NOW - agoMs, "notice", text));
        return set(id, "/events", LogReading.events(log));
    }

    public ClusterFacts facts() {
        List<Answer> answers = new ArrayList<>();
        try {
            for (long id : ids) {
                NodeFacts facts = nodes.containsKey(id) ? FactsJson.read(json(id)) : null;
                answers.add(new Answer(
                        id,
                        "pvhp" + id,
                        facts,
                        address(id, 0),
                        facts == null ? "no route" : "",
                        skews.getOrDefault(id, 0L)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new ClusterFacts(
                new Node(1, "pvhp1", Objects.requireNonNull(answers.getFirst().facts())), answers, null);
    }

    public Report report() {
        return Doctor.examine(facts(), false);
    }

    /**
     * Returns the first finding, after asserting that it comes from this check and that no symptom is left unexplained.
     */
    public Finding first(Check check, Severity severity) {
        Report report = report();
        List<Finding> all = Stream.concat(report.findings().stream(), report.notes().stream())
                .toList();
        assertThat(report.unknown()).noneMatch(line -> line.contains("has failed"));
        assertThat(all).as("findings").isNotEmpty();
        assertThat(all.getFirst().code()).as("%s", all).isEqualTo(check.code());
        assertThat(all.getFirst().severity()).isEqualTo(severity);
        if (!(check instanceof SplitBrain)) {
            assertThat(all)
                    .noneMatch(
                            later -> List.of(Stage.SYMPTOM, Stage.UNEXPLAINED).contains(later.stage())
                                    && !later.code().equals(check.code()));
        }
        return all.getFirst();
    }
}

package org.quorate.diagnosis.gather;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.Answer;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.Settings;
import org.quorate.host.HostName;

/** Collects the facts of the cluster that this machine belongs to. It is thread-safe. */
public final class MachineSurvey implements Survey {
    private final Gatherer gatherer;
    private final boolean asksOthers;

    public MachineSurvey(Gatherer gatherer, boolean asksOthers) {
        this.gatherer = gatherer;
        this.asksOthers = asksOthers;
    }

    @Override
    public ClusterFacts take(Duration length) {
        Budget budget = Budget.of(length);
        Map<Long, Future<Answer>> asked = new HashMap<>();
        ConfSource conf = new ConfSource(gatherer.site());
        Future<NodeFacts> gathering = Budget.begin("gathering", () -> ownFacts(conf, budget.less(100)));
        // Query the nodes in corosync.conf while the local facts are being collected. Nodes that only the running
        // corosync or /etc/pve knows are queried afterwards.
        Settings written = conf.settings();
        ask(written.nodes(), asked, budget);
        NodeFacts facts;
        try {
            facts = budget.less(-500).await(gathering);
        } catch (IOException e) {
            facts = NodeFacts.unknown(
                    gatherer.site().nodeName(), System.currentTimeMillis(), String.valueOf(e.getMessage()));
        }
        List<Settings.Listed> listed = listed(facts, written);
        ask(listed, asked, budget);
        Node own = own(facts, listed);
        List<Answer> answers = new ArrayList<>(List.of(new Answer(own.id(), own.name(), facts, "", "", 0)));
        for (Settings.Listed node : listed) {
            if (node.id() != own.id()) {
                answers.add(unlessForeign(await(node, asked.get(node.id()), budget), own));
            }
        }
        return new ClusterFacts(own, answers, null);
    }

    /**
     * Runs the code that queries another node, without using the network, so that its classes are loaded or recorded in
     * the AOT cache.
     */
    public static void rehearse(NodeFacts facts) {
        try {
            NodeFacts _ = FactsJson.read(
                    FactsJson.MAPPER.readTree(FactsJson.write(facts).toString()));
            ClusterFacts cluster =
                    new ClusterFacts(new Node(1, "", facts), List.of(new Answer(1, "", facts, "", "", 0)), null);
            ClusterFacts _ = FactsJson.MAPPER
                    .readerFor(ClusterFacts.class)
                    .readValue(FactsJson.MAPPER.writeValueAsBytes(cluster));
            Asking.rehearse();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private NodeFacts ownFacts(ConfSource conf, Budget budget) {
        // Allow an extra second, because a process that has just started is slower than a service.
        return gatherer.gather(Collections.min(List.of(budget.left(), Gatherer.USUAL_BUDGET.plusSeconds(1))), conf);
    }

    private void ask(List<Settings.Listed> nodes, Map<Long, Future<Answer>> asked, Budget budget) {
        for (Settings.Listed node : asksOthers ? nodes : List.<Settings.Listed>of()) {
            if (!asked.containsKey(node.id())
                    && !isThisMachine(node)
                    && !node.addresses().isEmpty()) {
                asked.put(
                        node.id(),
                        Budget.begin(
                                "asking",
                                () -> Asking.ask(
                                        node.id(),
                                        node.name(),
                                        List.copyOf(node.addresses().values()),
                                        budget.less(50))));
            }
        }
    }

    private boolean isThisMachine(Settings.Listed node) {
        return HostName.withoutDomain(node.name()).equals(gatherer.site().nodeName());
    }

    /** Returns the nodes of the running configuration, corosync.conf and /etc/pve, each id once. */
    private static List<Settings.Listed> listed(NodeFacts facts, Settings written) {
        Map<Long, Settings.Listed> nodes = new TreeMap<>();
        Stream.of(
                        facts.settings(),
                        written,
                        facts.tree() == null ? Settings.NONE : facts.tree().settings())
                .flatMap(settings -> settings.nodes().stream())
                .filter(node -> node.id() != 0
                        && nodes.values().stream()
                                .noneMatch(known -> known.name().equals(node.name())))
                .forEach(node -> nodes.putIfAbsent(node.id(), node));
        return List.copyOf(nodes.values());
    }

    private Node own(NodeFacts facts, List<Settings.Listed> listed) {
        return listed.stream()
                .filter(node -> facts.nodeId() == 0 ? isThisMachine(node) : node.id() == facts.nodeId())
                .findFirst()
                .map(node -> new Node(node.id(), node.name(), facts))
                .orElse(new Node(facts.nodeId(), facts.host(), facts));
    }

    /**
     * Discards the facts of a machine that now belongs to another cluster, so that it cannot become the reference for
     * this one.
     */
    private static Answer unlessForeign(Answer answer, Node own) {
        Settings theirs =
                answer.facts() == null ? Settings.NONE : answer.facts().written();
        String name = theirs.text("totem.cluster_name");
        boolean isForeign = !theirs.nodes().isEmpty()
                && !name.equals(own.facts().settings().text("totem.cluster_name"))
                && theirs.nodes().stream().noneMatch(node -> node.name().equals(own.name()));
        return isForeign
                ? new Answer(
                        answer.id(),
                        answer.name(),
                        null,
                        answer.address(),
                        "it belongs to the cluster '" + name + '\'',
                        0)
                : answer;
    }

    private static Answer await(Settings.Listed node, @Nullable Future<Answer> asked, Budget budget) {
        String address = node.addresses().isEmpty()
                ? node.name()
                : node.addresses().firstEntry().getValue();
        try {
            return asked != null
                    ? budget.await(asked)
                    : new Answer(node.id(), node.name(), null, address, "not queried", 0);
        } catch (IOException e) {
            return new Answer(node.id(), node.name(), null, address, String.valueOf(e.getMessage()), 0);
        }
    }
}

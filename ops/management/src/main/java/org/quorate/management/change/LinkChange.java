package org.quorate.management.change;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.config.LinkParameters;
import org.quorate.config.key.KeyValues;
import org.quorate.config.key.LinkKeys;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.Signature;
import org.quorate.management.ValueFormat;
import org.quorate.management.conf.ClusterConf;
import org.quorate.management.conf.ListedNode;
import org.quorate.management.conf.NodeAddition;
import org.quorate.management.host.ConfChange;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.Machine;
import org.quorate.management.host.MachineLock;
import org.quorate.management.peer.ApiJson;

/**
 * Implements {@code pvecm address}. A running corosync can add or remove a link, but cannot change an address on a
 * link. Every step here leaves the cluster with a link that all nodes have verified, so the command may be interrupted
 * at any point.
 */
public final class LinkChange implements AutoCloseable {
    public static final Signature PARAMETERS =
            Signature.NONE.required("link", ValueFormat.integer(0, LinkParameters.MAX_LINKS - 1));

    /** The plan of an unfinished {@link #move}: its link, its spare link, and the addresses and options that the link is to get. */
    private static final Path MOVE = EtcPve.PRIVATE.resolve("address-change");

    private final Machine machine;
    private final ConfChange change;
    private final Operator operator;

    /** Takes the cluster-wide lock on corosync.conf. The caller must hold the {@link MachineLock}. */
    public LinkChange(Machine machine, Operator operator) throws IOException {
        this.machine = machine;
        ClusterConf _ = requirePossible(machine);
        this.operator = operator;
        this.change = ConfChange.begin(machine, operator);
    }

    /** Returns the cluster's configuration, or throws if its links cannot be changed now. */
    public static ClusterConf requirePossible(Machine machine) throws IOException {
        ClusterConf conf = machine.etcPve().requireCluster();
        if (!conf.totem("transport", "knet").equals("knet")) {
            throw new Refusal("links can be changed at run time only with the knet transport");
        }
        new EveryNode(machine).requireOnline(conf);
        return conf;
    }

    /** Parses arguments of the form {@code NODE=ADDRESS}. */
    public static Map<String, String> addresses(List<String> words) throws Refusal {
        Map<String, String> addresses = new TreeMap<>();
        for (String word : words) {
            String[] parts = word.split("=", 2);
            if (parts.length < 2
                    || ValueFormat.ADDRESS.objection(parts[0], parts[1]) != null
                    || addresses.put(parts[0], parts[1]) != null) {
                throw new Refusal(Refusal.Kind.PARAMETER, "'" + word + "' is not NODE=ADDRESS, or names a node twice");
            }
        }
        return addresses;
    }

    /**
     * Adds a link.
     *
     * @param addresses the address of every node by node name
     */
    public void add(int link, Map<String, String> addresses) throws IOException {
        requireNew(machine.etcPve().conf(), link, addresses);
        add(link, addresses, Map.of());
    }

    public static void requireNew(ClusterConf conf, int link, Map<String, String> addresses) throws Refusal {
        if (conf.links().contains(link)) {
            throw new Refusal("the cluster already has link " + link);
        }
        if (!addresses
                        .keySet()
                        .equals(conf.nodes().stream().map(ListedNode::name).collect(Collectors.toSet()))
                || Set.copyOf(addresses.values()).size() != addresses.size()) {
            throw new Refusal(
                    "specify NODE=ADDRESS, with a distinct address, for each of " + ListedNode.names(conf.nodes()));
        }
    }

    private void add(int link, Map<String, String> addresses, Map<String, String> options) throws IOException {
        operator.tell("adding link " + link + ": " + addresses);
        ClusterConf next = change.publish(conf -> conf.addLink(link, addresses, options));
        verifyOrRemove(next, link, options);
    }

    private void verifyOrRemove(ClusterConf next, int link, Map<String, String> options) throws IOException {
        try {
            new EveryNode(machine).require(next, Set.of(link));
        } catch (IOException e) {
            machine.threads().clearInterrupt();
            change.publish(conf -> conf.removeLink(link));
            throw new Refusal(Refusal.of(e).text() + "\nLink " + link
                    + " has been removed again. Check the addresses, and open UDP port "
                    + options.getOrDefault(
                            "mcastport", KeyValues.defaults().at(link).text(LinkKeys.MCASTPORT))
                    + " in the firewalls; the rules of 'quorate firewall' need --allow for new addresses.");
        }
        operator.tell("link " + link + " works between all nodes");
    }

    /** Returns the links that remain without this one. Throws if the link does not exist or is the only one. */
    public static SortedSet<Integer> remaining(ClusterConf conf, int link) throws Refusal {
        SortedSet<Integer> others = conf.links();
        if (!others.remove(link) || others.isEmpty()) {
            throw new Refusal(
                    others.isEmpty()
                            ? "link " + link + " is the only link of the cluster"
                            : "the cluster has no link " + link);
        }
        return others;
    }

    public void remove(int link) throws IOException {
        drop(link);
        if (storedMove().path("spare").asInt(-1) == link) {
            machine.files().delete(MOVE);
        }
    }

    private void drop(int link) throws IOException {
        SortedSet<Integer> others = remaining(machine.etcPve().conf(), link);
        new EveryNode(machine).require(machine.etcPve().conf(), others);
        operator.tell("removing link " + link);
        new EveryNode(machine).require(change.publish(conf -> conf.removeLink(link)), others);
    }

    /**
     * Returns the spare link that would carry the traffic during a {@link #move}. Throws if the move is not possible.
     */
    public static int spareFor(ClusterConf conf, int link, Map<String, String> changed) throws IOException {
        if (!conf.links().contains(link)) {
            throw new Refusal("the cluster has no link " + link);
        }
        for (var node : changed.entrySet()) {
            NodeAddition.requireFree(conf, conf.requiredNode(node.getKey()).name(), List.of(node.getValue()));
        }
        return IntStream.range(0, LinkParameters.MAX_LINKS)
                .filter(number -> !conf.links().contains(number))
                .findFirst()
                .orElseThrow(() -> new Refusal("all 8 links are in use; remove this one, and add it again"));
    }

    /**
     * Changes the addresses of a link. A spare link with the new addresses verifies them first, and carries the traffic
     * during the change. The same call continues an interrupted move.
     */
    public void move(int link, Map<String, String> changed) throws IOException {
        ClusterConf conf = machine.etcPve().conf();
        JsonNode stored = storedMove();
        boolean isResumed = stored.path("link").asInt(-1) == link
                && addressesOn(conf, stored.path("spare").asInt()).equals(ApiJson.texts(stored.path("addresses")))
                && ApiJson.texts(stored.path("addresses")).entrySet().containsAll(changed.entrySet());
        JsonNode plan = isResumed ? stored : plan(conf, link, changed);
        int spare = plan.path("spare").asInt();
        Map<String, String> addresses = ApiJson.texts(plan.path("addresses"));
        try {
            if (!isResumed) {
                machine.etcPve().write(MOVE, plan.toString());
                add(spare, addresses, Map.of());
            } else if (conf.links().contains(link)) {
                verifyOrRemove(conf, spare, Map.of());
            }
        } catch (Refusal refusal) {
            if (!machine.etcPve().conf().links().contains(spare)) {
                machine.files().deleteIfExists(MOVE);
            }
            throw refusal;
        }
        try {
            if (!addressesOn(conf, link).equals(addresses)) {
                if (conf.links().contains(link)) {
                    drop(link);
                }
                add(link, addresses, ApiJson.texts(plan.path("options")));
            }
            remove(spare);
        } catch (IOException e) {
            throw new Refusal(Refusal.of(e).text() + "\nThe cluster is running, with the new addresses on link " + spare
                    + ". Run the same command again, or continue with 'pvecm address add' and 'pvecm address remove'.");
        }
        operator.tell(
                "If a node's name resolves to its old address, correct /etc/hosts, then run 'systemctl restart pve-cluster' and 'pvecm updatecerts --force' on that node.");
    }

    private JsonNode storedMove() throws IOException {
        return ApiJson.parse(machine.files().bytes(MOVE));
    }

    private static JsonNode plan(ClusterConf conf, int link, Map<String, String> changed) throws IOException {
        Map<String, String> addresses = addressesOn(conf, link);
        addresses.putAll(changed);
        return ApiJson.MAPPER.valueToTree(Map.of(
                "link",
                link,
                "spare",
                spareFor(conf, link, changed),
                "addresses",
                addresses,
                "options",
                conf.linkOptions(link)));
    }

    /** Returns the address of each node by its name, or an empty one where the node has none. */
    private static Map<String, String> addressesOn(ClusterConf conf, int link) {
        Map<String, String> addresses = new TreeMap<>();
        conf.nodes().forEach(node -> addresses.put(node.name(), node.addresses().getOrDefault(link, "")));
        return addresses;
    }

    @Override
    public void close() {
        change.close();
    }
}

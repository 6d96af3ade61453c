package org.quorate.management.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.base.IpAddress;
import org.quorate.clusterfs.tree.ClusterId;
import org.quorate.config.file.ConfDocument;
import org.quorate.ha.PveManagerVersion;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.store.Members;
import org.quorate.ha.store.PveStore;
import org.quorate.host.ProductVersion;
import org.quorate.host.StandardPaths;
import org.quorate.management.OperationException;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.ha.HaStates;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.keys.ClusterCertificates;
import org.quorate.management.keys.LoginTickets;
import org.quorate.management.keys.Secrets;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.spi.FileAccess;

/** Builds the answers to the read-only requests (spec 70 §5, §5.1). */
final class ClusterQueries {
    private final ManagedHost managedHost;
    private final FileAccess files;
    private final EtcPve etcPve;

    ClusterQueries(ManagedHost managedHost) {
        this.managedHost = managedHost;
        this.files = managedHost.files();
        this.etcPve = managedHost.etcPve();
    }

    static ArrayNode nodes(EditableCorosyncConf conf) {
        ArrayNode nodes = ApiJson.MAPPER.createArrayNode();
        conf.sections("nodelist", "node")
                .forEach(node -> nodes.add(entries(node)
                        .put("node", EditableCorosyncConf.read(node).name())));
        return nodes;
    }

    static Map<String, String> version() {
        String version = ProductVersion.current();
        return Map.of(
                "version", version, "release", version.replaceFirst("^(\\d+\\.\\d+).*", "$1"), "repoid", "quorate");
    }

    /** Returns the totem section. Only root sees an authkey that is written there. */
    static ObjectNode totem(EditableCorosyncConf conf, String user) {
        ConfDocument.Section section = conf.root().section("totem");
        ObjectNode totem = section == null ? ApiJson.object() : entries(section);
        conf.sections("totem", "interface")
                .forEach(link -> totem.withObjectProperty("interface")
                        .set(Integer.toString(EditableCorosyncConf.linkNumber(link)), entries(link)));
        return user.equals(LoginTickets.ROOT) ? totem : totem.without("key");
    }

    private static ObjectNode entries(ConfDocument.Section section) {
        ObjectNode json = ApiJson.object();
        for (ConfDocument.Item item : section.items()) {
            if (item instanceof ConfDocument.Entry entry) {
                json.put(entry.key(), entry.value());
            }
        }
        return json;
    }

    JsonNode joinInformation(String user, String preferred) throws IOException {
        if (!etcPve.isInCluster()) {
            throw new OperationException(
                    OperationException.Kind.NO_CLUSTER, "node is not in a cluster, no join info available!");
        }
        EditableCorosyncConf conf = etcPve.conf();
        ObjectNode json = ApiJson.object()
                .put("preferred_node", conf.requiredNode(preferred).name())
                .put("config_digest", Secrets.digest("SHA-1", conf.toBytes()))
                .set("totem", totem(conf, user));
        Members members = members();
        String newest = "";
        for (ConfDocument.Section section : conf.sections("nodelist", "node")) {
            String name = EditableCorosyncConf.read(section).name();
            Optional<String> announced = members.addressOf(name);
            json.withArrayProperty("nodelist")
                    .add(entries(section)
                            .put(
                                    "pve_addr",
                                    announced.isPresent()
                                            ? announced.get()
                                            : managedHost
                                                    .addressOf(name)
                                                    .map(IpAddress::toString)
                                                    .orElse(null))
                            .put(
                                    "pve_fp",
                                    files.exists(new ClusterCertificates(managedHost).served(name))
                                            ? new ClusterCertificates(managedHost).fingerprint(name)
                                            : null));
            String version = managedHost.pmxcfs().proxmoxVersion(name);
            newest = PveManagerVersion.isBelow(newest, version) ? version : newest;
        }
        return newest.isEmpty() ? json : json.put("pve-version", newest);
    }

    JsonNode status() throws IOException {
        Members members = members();
        String own = managedHost.name();
        ArrayNode status = ApiJson.MAPPER.createArrayNode();
        Members.Cluster cluster = members.cluster();
        if (cluster != null) {
            status.addObject()
                    .put("name", cluster.name())
                    .put("version", cluster.version())
                    .put("nodes", members.nodes().size())
                    .put("quorate", cluster.isQuorate() ? 1 : 0)
                    .put("type", "cluster")
                    .put("id", "cluster");
            for (Members.Node node : members.nodes()) {
                status.add(node(node.name(), own)
                        .put("nodeid", node.id())
                        .put("online", node.isOnline() ? 1 : 0)
                        .put("ip", node.address()));
            }
        } else {
            status.add(node(own, own)
                    .put("nodeid", 0)
                    .put("online", 1)
                    .put("ip", managedHost.address().toString()));
        }
        if (files.isFile(EtcPve.CLUSTER_ID) && status.get(0) instanceof ObjectNode first) {
            ClusterId.parse(files.bytes(EtcPve.CLUSTER_ID)).ifPresent(id -> first.put("cluster-id", id.text()));
        }
        return status;
    }

    private static ObjectNode node(String name, String own) {
        return ApiJson.object()
                .put("type", "node")
                .put("id", "node/" + name)
                .put("name", name)
                .put("local", name.equals(own) ? 1 : 0)
                .put("level", "");
    }

    ClusterResources resources() throws IOException {
        HaStates ha = new HaStates(
                managedHost.files().text(EtcPve.ROOT.resolve(PveStore.MANAGER_STATUS)),
                managedHost.files().text(EtcPve.ROOT.resolve(SectionFormat.RESOURCES.path())));
        return new ClusterResources(generated(Members.FILE), generated(".vmlist"), generated(".rrd"), ha);
    }

    /** As on Proxmox VE, an auditor gets only its own entries. */
    JsonNode log(String user, int max) throws IOException {
        return ApiJson.MAPPER
                .createArrayNode()
                .addAll(ClusterLogEntries.of(generated(".clusterlog"), Integer.MAX_VALUE)
                        .valueStream()
                        .filter(entry -> user.equals(LoginTickets.ROOT)
                                || entry.path("user").asText().equals(user))
                        .limit(max)
                        .toList());
    }

    private String generated(String name) throws IOException {
        etcPve.requireMount();
        return new String(files.read(EtcPve.ROOT.resolve(name)), UTF_8);
    }

    Members members() throws IOException {
        return Members.parse(new String(files.read(EtcPve.MEMBERS), UTF_8));
    }

    JsonNode quorumDevice() throws IOException {
        ObjectNode json = ApiJson.object();
        if (files.exists(StandardPaths.QDEVICE_SOCKET)) {
            Pattern.compile("(?m)^(Algorithm|Echo reply|Last poll call|Model|QNetd host|State|Tie-breaker):\\s*(.*)$")
                    .matcher(new String(
                            managedHost.programs().output(new byte[0], "corosync-qdevice-tool", "-s", "-v"), UTF_8))
                    .results()
                    .forEach(line -> json.put(line.group(1), line.group(2)));
        }
        return json;
    }
}

package org.quorate.management.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.ha.store.Members;
import org.quorate.management.OperationException;
import org.quorate.management.ParameterFormat;
import org.quorate.management.ParameterSchema;
import org.quorate.management.RequestSummary;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.conf.NodelistEntry;
import org.quorate.management.conf.SectionConfig;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.GuestConfig;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.peer.PeerApiClient;
import org.quorate.management.spi.FileAccess;

/** The read-only requests below {@code /nodes/NODE}. That node answers them, so a request for another node is forwarded. */
final class NodeRequests {
    /** The name by which Proxmox's API means the node that is asked. A forwarded request has it, and so cannot go round in circles. */
    private static final String LOCAL = "localhost";

    private static final ParameterSchema NODE = ParameterSchema.NONE.required("node", ParameterFormat.NODE);
    private static final ParameterSchema GUEST = NODE.required("vmid", ParameterFormat.integer(1, 999_999_999));

    @FunctionalInterface
    private interface Query {
        Object answer(ValidatedParameters parameters) throws IOException;
    }

    private final ManagedHost managedHost;
    private final FileAccess files;
    private final ClusterQueries cluster;
    private final ApiTaskRunner tasks;

    NodeRequests(ManagedHost managedHost, ClusterQueries cluster, ApiTaskRunner tasks) {
        this.managedHost = managedHost;
        this.files = managedHost.files();
        this.cluster = cluster;
        this.tasks = tasks;
    }

    void addTo(RequestTable table) {
        MachineQueries machine = new MachineQueries(managedHost);
        add(
                table,
                "/version",
                RequestSummary.object("The version of the node's Quorate"),
                NODE,
                _ -> ClusterQueries.version());
        add(
                table,
                "/status",
                RequestSummary.object("Uptime, load, memory and root file system"),
                NODE,
                _ -> machine.status());
        add(table, "/time", RequestSummary.object("The clock and the time zone"), NODE, _ -> machine.time());
        add(table, "/dns", RequestSummary.object("The name servers and the search domain"), NODE, _ -> machine.dns());
        add(table, "/services", RequestSummary.list("The units of the cluster stack"), NODE, _ -> machine.services());
        add(
                table,
                "/subscription",
                RequestSummary.object("Whether the node has a subscription key"),
                NODE,
                _ -> machine.subscription());
        add(
                table,
                "/network",
                RequestSummary.list("The interfaces that have an address"),
                NODE.optional("type", ParameterFormat.TEXT),
                parameters -> machine.network().stream()
                        .filter(each -> PropertyJson.passes(
                                parameters, "type", each.path("type").asText()))
                        .toList());
        add(
                table,
                "/config",
                RequestSummary.object("The settings in the node's config file"),
                NODE,
                _ -> PropertyJson.of(GuestConfig.parse(files.text(EtcPve.NODES.resolve(managedHost.name(), "config")))
                        .current()));
        add(table, "/tasks", RequestSummary.list("The recent tasks of the node's service"), taskFilters(), this::tasks);
        add(
                table,
                "/replication",
                RequestSummary.list("The replication jobs of the node's guests"),
                NODE.optional("guest", ParameterFormat.atLeast(1)),
                this::replicationJobs);
        add(
                table,
                "/replication/{id}/status",
                RequestSummary.object("A replication job"),
                NODE.required("id", word()),
                parameters -> single(replicationJobs(parameters), "id", parameters));
        add(
                table,
                "/storage",
                RequestSummary.list("The storages with their usage"),
                NODE.optional("storage", word())
                        .optional("content", ParameterFormat.TEXT)
                        .flag("enabled"),
                this::storages);
        add(
                table,
                "/storage/{storage}/status",
                RequestSummary.object("The usage of a storage"),
                NODE.required("storage", word()),
                parameters -> single(storages(parameters), "storage", parameters));
        for (String type : List.of("qemu", "lxc")) {
            String guest = '/' + type + "/{vmid}";
            String kind = type.equals("qemu") ? "virtual machine" : "container";
            add(
                    table,
                    '/' + type,
                    RequestSummary.list("The node's " + kind + 's'),
                    NODE.flag("full"),
                    _ -> guests(type));
            add(
                    table,
                    guest + "/config",
                    RequestSummary.object("The current configuration of a " + kind + ", without passwords"),
                    GUEST.flag("current"),
                    parameters -> PropertyJson.of(config(type, parameters).current()));
            add(
                    table,
                    guest + "/snapshot",
                    RequestSummary.list("The snapshots of a " + kind),
                    GUEST,
                    parameters -> snapshotList(config(type, parameters)));
            add(
                    table,
                    guest + "/status/current",
                    RequestSummary.object("The status of a " + kind),
                    GUEST,
                    parameters -> guest(type, parameters));
        }
    }

    /** A value of this format is safe in the path of a forwarded request. */
    private static ParameterFormat word() {
        return (_, value) ->
                value.matches("[A-Za-z0-9][\\w.-]{0,127}") ? null : "value does not match the regex pattern";
    }

    private static ParameterSchema taskFilters() {
        return NODE.optional("start", ParameterFormat.atLeast(0))
                .optional("limit", ParameterFormat.atLeast(0))
                .optional("since", ParameterFormat.atLeast(0))
                .optional("vmid", ParameterFormat.atLeast(1))
                .optional("typefilter", ParameterFormat.TEXT)
                .optional("source", ParameterFormat.oneOf(List.of("archive", "active", "all")))
                .flag("errors");
    }

    private void add(RequestTable table, String path, RequestSummary summary, ParameterSchema schema, Query query) {
        table.view(
                "/nodes/{node}" + path,
                summary,
                schema,
                (parameters, _) -> List.of(LOCAL, managedHost.name()).contains(parameters.text("node"))
                        ? query.answer(parameters)
                        : forward(path, schema, parameters));
    }

    private JsonNode forward(String template, ParameterSchema schema, ValidatedParameters parameters)
            throws IOException {
        String name = parameters.text("node");
        NodelistEntry node = managedHost
                .etcPve()
                .conf()
                .node(name)
                .orElseThrow(() -> new OperationException("no such cluster node '" + name + "'"));
        if (cluster.members().node(name).filter(Members.Node::isOnline).isEmpty()) {
            throw new OperationException("node '" + name + "' is offline");
        }
        Map<String, String> query = parameters.matching(".*");
        String path = template;
        for (String segment : schema.required()) {
            path = path.replace('{' + segment + '}', String.valueOf(query.remove(segment)));
        }
        try {
            return new PeerApiClient(managedHost).read(node, "/nodes/" + LOCAL + path, query);
        } catch (OperationException refusal) {
            // The caller's login is good, so it must not get the status that asks for another.
            throw refusal.kind() == OperationException.Kind.NOT_LOGGED_IN
                    ? new OperationException("node '" + name + "' refuses this node's ticket; check its clock")
                    : refusal;
        }
    }

    private static ObjectNode single(List<ObjectNode> all, String id, ValidatedParameters parameters)
            throws OperationException {
        return all.stream()
                .filter(each -> each.path(id).asText().equals(parameters.text(id)))
                .findFirst()
                .orElseThrow(() ->
                        new OperationException(id + " '" + parameters.text(id) + "' does not exist on this node"));
    }

    private List<ObjectNode> tasks(ValidatedParameters parameters) {
        return tasks.list().stream()
                .filter(task -> PropertyJson.passes(
                                parameters, "typefilter", task.path("type").asText())
                        && !parameters.has("vmid")
                        && task.path("starttime").asLong() >= parameters.number("since", 0)
                        && (parameters.text("source").equals("all")
                                || task.has("status")
                                        != parameters.text("source").equals("active"))
                        && (!parameters.isOn("errors")
                                || !task.path("status").asText("OK").equals("OK")))
                .skip(parameters.number("start", 0))
                .limit(parameters.number("limit", Integer.MAX_VALUE))
                .toList();
    }

    /** Returns the entries of {@code /cluster/resources} that belong to this node. */
    private List<ObjectNode> own(String type) throws IOException {
        String name = managedHost.name();
        return cluster.resources()
                .list(type)
                .valueStream()
                .filter(resource -> resource.path("node").asText().equals(name))
                .map(ObjectNode.class::cast)
                .toList();
    }

    private List<ObjectNode> replicationJobs(ValidatedParameters parameters) throws IOException {
        Map<Long, String> types = new HashMap<>();
        own("vm")
                .forEach(guest -> types.put(
                        guest.path("vmid").asLong(), guest.path("type").asText()));
        return DatacenterRequests.replicationJobs(files).stream()
                .filter(job -> types.containsKey(job.path("guest").asLong())
                        && PropertyJson.passes(
                                parameters, "guest", job.path("guest").asText()))
                .map(job -> job.put("vmtype", types.get(job.path("guest").asLong())))
                .toList();
    }

    /** A storage is active if pvestatd has published its size. */
    private List<ObjectNode> storages(ValidatedParameters parameters) throws IOException {
        Map<String, ObjectNode> figures = new HashMap<>();
        own("storage").forEach(storage -> figures.put(storage.path("storage").asText(), storage));
        List<ObjectNode> storages = new ArrayList<>();
        for (SectionConfig storage : DatacenterRequests.sections(files, "storage.cfg")) {
            boolean isEnabled = !storage.text("disable").equals("1")
                    && (storage.items("nodes").isEmpty()
                            || storage.items("nodes").contains(managedHost.name()));
            if (PropertyJson.passes(parameters, "storage", storage.id())
                    && (isEnabled || !parameters.isOn("enabled"))
                    && (!parameters.has("content") || storage.items("content").contains(parameters.text("content")))) {
                ObjectNode size = figures.get(storage.id());
                ObjectNode json = PropertyJson.of(storage, "storage")
                        .retain("storage", "type", "content", "shared")
                        .put("enabled", isEnabled ? 1 : 0)
                        .put("active", size == null ? 0 : 1);
                long total = size == null ? 0 : size.path("maxdisk").asLong();
                long used = size == null ? 0 : size.path("disk").asLong();
                storages.add(json.put("total", total).put("used", used).put("avail", total - used));
            }
        }
        return storages;
    }

    private GuestConfig config(String type, ValidatedParameters parameters) throws IOException {
        return GuestConfig.read(files, managedHost.name(), type, parameters.number("vmid", 0));
    }

    private List<ObjectNode> guests(String type) throws IOException {
        List<ObjectNode> guests = new ArrayList<>();
        for (ObjectNode resource : own("vm")) {
            if (resource.path("type").asText().equals(type)) {
                guests.add(withConfig(
                        resource,
                        GuestConfig.read(
                                files,
                                managedHost.name(),
                                type,
                                resource.path("vmid").asLong())));
            }
        }
        return guests;
    }

    private ObjectNode guest(String type, ValidatedParameters parameters) throws IOException {
        GuestConfig config = config(type, parameters);
        ObjectNode guest = withConfig(single(own("vm"), "vmid", parameters), config);
        return type.equals("qemu") ? guest.put("qmpstatus", guest.path("status").asText()) : guest;
    }

    private ObjectNode withConfig(ObjectNode resource, GuestConfig config) throws IOException {
        resource.put(
                        "name",
                        config.name(
                                resource.path("type").asText(),
                                resource.path("vmid").asLong()))
                .setAll(PropertyJson.of(config.current()).retain("template", "tags", "lock"));
        // Only Proxmox VE starts guests.
        if (!managedHost.hasPveproxy() && resource.path("status").asText().equals("unknown")) {
            resource.put("status", "stopped");
        }
        return resource.remove(List.of("id", "node"));
    }

    /** Lists the snapshots, and the current state as Proxmox VE does. */
    private static List<ObjectNode> snapshotList(GuestConfig config) {
        List<ObjectNode> list = new ArrayList<>();
        config.snapshots()
                .forEach((name, properties) -> list.add(PropertyJson.of(properties)
                        .retain("description", "parent", "snaptime")
                        .put("name", name)));
        list.add(PropertyJson.of(config.current())
                .retain("parent")
                .put("name", "current")
                .put("description", "You are here!"));
        return list;
    }
}

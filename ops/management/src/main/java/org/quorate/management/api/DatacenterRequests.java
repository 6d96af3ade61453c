package org.quorate.management.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.ha.config.DatacenterConfig;
import org.quorate.management.OperationException;
import org.quorate.management.ParameterFormat;
import org.quorate.management.ParameterSchema;
import org.quorate.management.RequestSummary;
import org.quorate.management.access.UserConfig;
import org.quorate.management.conf.SectionConfig;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.GuestConfig;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.spi.FileAccess;

/** The read-only requests whose answers come from Proxmox's cluster-wide files. A missing file makes an empty list. */
final class DatacenterRequests {
    private final FileAccess files;
    private final ClusterQueries cluster;
    private final ApiTaskRunner tasks;

    DatacenterRequests(ManagedHost managedHost, ClusterQueries cluster, ApiTaskRunner tasks) {
        this.files = managedHost.files();
        this.cluster = cluster;
        this.tasks = tasks;
    }

    void addTo(RequestTable table) {
        ParameterSchema byType = ParameterSchema.NONE.optional("type", ParameterFormat.TEXT);
        table.view(
                "/cluster/backup",
                RequestSummary.list("The backup jobs in jobs.cfg"),
                (_, _) -> backupJobs().stream()
                        .map(job -> PropertyJson.of(job, "id"))
                        .toList());
        table.view(
                "/cluster/backup-info/not-backed-up",
                RequestSummary.list("The guests that no backup job covers"),
                (_, _) -> withoutBackup());
        table.view(
                "/cluster/replication", RequestSummary.list("The replication jobs"), (_, _) -> replicationJobs(files));
        table.view(
                "/cluster/tasks",
                RequestSummary.list("The recent tasks of this node's service"),
                (_, _) -> tasks.list());
        table.view(
                "/cluster/options",
                RequestSummary.object("The settings in datacenter.cfg"),
                (_, _) -> PropertyJson.of(options()));
        table.view(
                "/cluster/nextid",
                RequestSummary.value("string", "The lowest free guest id"),
                (_, _) -> Long.toString(GuestIds.next(files, cluster.resources().list("vm"))));
        table.view(
                "/storage",
                RequestSummary.list("The storages in storage.cfg"),
                byType,
                (parameters, _) -> sections(files, "storage.cfg").stream()
                        .filter(storage -> PropertyJson.passes(parameters, "type", storage.type()))
                        .map(storage -> PropertyJson.of(storage, "storage"))
                        .toList());
        table.view(
                "/pools",
                RequestSummary.list("The resource pools"),
                ParameterSchema.NONE.optional("poolid", ParameterFormat.TEXT),
                (parameters, _) -> parameters.has("poolid")
                        ? List.of(pool(parameters.text("poolid")))
                        : UserConfig.read(files).entries("pool").stream()
                                .map(DatacenterRequests::summary)
                                .toList());
        table.view(
                "/pools/{poolid}",
                RequestSummary.object("A pool with its members"),
                ParameterSchema.NONE.required("poolid", ParameterFormat.TEXT),
                (parameters, _) -> pool(parameters.text("poolid")));
    }

    /** Returns the sections of a file, whose name is relative to /etc/pve. */
    static List<SectionConfig> sections(FileAccess files, String name) throws IOException {
        return SectionConfig.parse(new String(files.bytes(EtcPve.ROOT.resolve(name)), UTF_8));
    }

    static List<ObjectNode> replicationJobs(FileAccess files) throws IOException {
        return sections(files, "replication.cfg").stream()
                .filter(job -> job.id().matches("[0-9]{1,9}-[0-9]{1,9}"))
                .map(job -> PropertyJson.of(job, "id")
                        .put("guest", Long.parseLong(job.id().split("-")[0]))
                        .put("jobnum", Long.parseLong(job.id().split("-")[1])))
                .toList();
    }

    private List<SectionConfig> backupJobs() throws IOException {
        return sections(files, "jobs.cfg").stream()
                .filter(job -> job.type().equals("vzdump"))
                .toList();
    }

    private List<ObjectNode> withoutBackup() throws IOException {
        UserConfig users = UserConfig.read(files);
        Set<String> named = new HashSet<>();
        List<SectionConfig> ofAll = new ArrayList<>();
        for (SectionConfig job : backupJobs()) {
            named.addAll(job.items("vmid"));
            users.find("pool", job.text("pool")).ifPresent(pool -> named.addAll(pool.items(3)));
            if (job.text("all").equals("1")) {
                ofAll.add(job);
            }
        }
        List<ObjectNode> guests = new ArrayList<>();
        for (JsonNode guest : cluster.resources().list("vm")) {
            long vmid = guest.path("vmid").asLong();
            String node = guest.path("node").asText();
            String type = guest.path("type").asText();
            boolean isCovered = named.contains(Long.toString(vmid))
                    || ofAll.stream()
                            .anyMatch(job -> List.of("", node).contains(job.text("node"))
                                    && !job.items("exclude").contains(Long.toString(vmid)));
            if (!isCovered) {
                guests.add(ApiJson.object()
                        .put("vmid", vmid)
                        .put("type", type)
                        .put("name", GuestConfig.read(files, node, type, vmid).name(type, vmid)));
            }
        }
        return guests;
    }

    private Map<String, String> options() throws IOException {
        String text = files.text(EtcPve.ROOT.resolve(DatacenterConfig.PATH));
        // The HA status and the doctor report the faults of this file.
        Map<String, String> options =
                new TreeMap<>(DatacenterConfig.parse(text, _ -> {}).values());
        // The comments are the notes of the datacenter, in the same form as those of a guest.
        Optional.ofNullable(GuestConfig.parse(text).current().get("description"))
                .ifPresent(notes -> options.put("description", notes));
        return options;
    }

    private static ObjectNode summary(UserConfig.Entry pool) {
        ObjectNode json = ApiJson.object().put("poolid", pool.field(1));
        return pool.field(2).isEmpty() ? json : json.put("comment", pool.text(2));
    }

    private ObjectNode pool(String id) throws IOException {
        UserConfig.Entry pool = UserConfig.read(files)
                .find("pool", id)
                .orElseThrow(() -> new OperationException("pool '" + id + "' does not exist"));
        Set<String> guests = Set.copyOf(pool.items(3));
        ObjectNode json = summary(pool);
        ArrayNode members = json.putArray("members");
        for (JsonNode resource : cluster.resources().list("")) {
            String type = resource.path("type").asText();
            long vmid = resource.path("vmid").asLong();
            if (resource instanceof ObjectNode guest
                    && guests.contains(resource.path("vmid").asText())) {
                members.add(guest.put(
                        "name",
                        GuestConfig.read(files, guest.path("node").asText(), type, vmid)
                                .name(type, vmid)));
            } else if (pool.items(4).contains(resource.path("storage").asText())) {
                members.add(resource);
            }
        }
        return json;
    }
}

package org.quorate.management.ha;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.ha.HaException;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.management.peer.ApiJson;

/**
 * The nodes and guests of a cluster, according to the files {@code .members} and {@code .vmlist} of one node.
 *
 * @param presence whether each node is in the local node's partition
 * @param guestHomes the node of each guest, by service id
 */
public record ClusterMembers(
        String localNode, boolean isQuorate, SortedMap<String, Boolean> presence, Map<String, String> guestHomes) {
    static final String FILE = ".members";

    static HaException notMounted() {
        return new HaException("pve configuration filesystem (pmxcfs) not mounted");
    }

    /** Returns the id that a node has in corosync, or nothing if it is not a node of the cluster. */
    static OptionalInt idOf(ClusterFileSystem files, String node) {
        JsonNode id = json(files, FILE).path("nodelist").path(node).path("id");
        return id.isIntegralNumber() ? OptionalInt.of((int) id.asLong()) : OptionalInt.empty();
    }

    static ClusterMembers read(ClusterFileSystem files) {
        JsonNode members = json(files, FILE);
        if (!members.has("nodename")) {
            throw notMounted();
        }
        String localNode = members.path("nodename").asText();
        // A node outside a cluster has no list, and always has quorum.
        SortedMap<String, Boolean> presence = new TreeMap<>(Map.of(localNode, true));
        members.path("nodelist")
                .forEachEntry((name, node) -> presence.put(
                        name, name.equals(localNode) || node.path("online").asInt() == 1));
        Map<String, String> homes = new TreeMap<>();
        json(files, ".vmlist")
                .path("ids")
                .forEachEntry((vmid, guest) -> homes.put(
                        sidOfGuest(guest.path("type").asText(), vmid),
                        guest.path("node").asText()));
        return new ClusterMembers(localNode, members.at("/cluster/quorate").asInt(1) == 1, presence, homes);
    }

    /** Returns a file as JSON, or Jackson's missing node if it is missing or malformed. */
    static JsonNode json(ClusterFileSystem files, String path) {
        return ApiJson.parse(files.read(path).orElse("").getBytes(UTF_8));
    }

    /** Returns the service id of a guest whose type is {@code qemu} or {@code lxc}. */
    public static String sidOfGuest(String type, String vmid) {
        return (type.equals("qemu") ? "vm:" : "ct:") + vmid;
    }

    /** Returns the service id of the guest with this number. */
    Optional<String> guest(String vmid) {
        return Stream.of("vm:" + vmid, "ct:" + vmid)
                .filter(guestHomes::containsKey)
                .findFirst();
    }
}

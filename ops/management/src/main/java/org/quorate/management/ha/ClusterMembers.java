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
import org.quorate.ha.store.Members;
import org.quorate.management.host.EtcPve;
import org.quorate.management.peer.ApiJson;

/**
 * The nodes and guests of a cluster, according to the files {@code .members} and {@code .vmlist} of one node.
 *
 * @param presence whether each node is in the local node's partition
 * @param guestHomes the node of each guest, by service id
 */
public record ClusterMembers(
        String localNode, boolean isQuorate, SortedMap<String, Boolean> presence, Map<String, String> guestHomes) {
    static Members file(ClusterFileSystem files) {
        return Members.parseOrNone(files.read(Members.FILE).orElse(""));
    }

    /** Returns the id that a node has in corosync, or nothing if it is not a node of the cluster. */
    static OptionalInt idOf(ClusterFileSystem files, String node) {
        return file(files).node(node).stream()
                .mapToInt(member -> (int) member.id())
                .filter(id -> id != 0)
                .findFirst();
    }

    static ClusterMembers read(ClusterFileSystem files) {
        Members members = file(files);
        HaException.require(!members.localNode().isEmpty(), EtcPve.NOT_MOUNTED);
        SortedMap<String, Boolean> presence = members.presence();
        presence.put(members.localNode(), true);
        Map<String, String> homes = new TreeMap<>();
        json(files, ".vmlist")
                .path("ids")
                .forEachEntry((vmid, guest) -> homes.put(
                        sidOfGuest(guest.path("type").asText(), vmid),
                        guest.path("node").asText()));
        // A node outside a cluster always has quorum.
        boolean isQuorate = members.cluster() == null || members.isInQuorateCluster();
        return new ClusterMembers(members.localNode(), isQuorate, presence, homes);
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

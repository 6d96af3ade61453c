package org.quorate.management.ha;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.SectionFile;
import org.quorate.ha.config.SectionFormat;
import org.quorate.management.peer.ApiJson;

/** Supplies the member {@code hastate} of {@code /cluster/resources} (spec 70 §5.2). A damaged HA file only makes that member absent. */
public final class HaStates {
    private final JsonNode status;
    private final Map<String, String> requested = new HashMap<>();

    /** Takes the contents of manager_status and resources.cfg, which may be empty. */
    public HaStates(String managerStatus, String resourcesCfg) {
        status = ApiJson.parse(managerStatus.getBytes(UTF_8));
        // The HA routes and the master report the faults of this file.
        SectionFile resources = SectionFormat.RESOURCES.parse(resourcesCfg, _ -> {});
        resources.sections().stream()
                .map(section -> Resource.of(section, null))
                .forEach(resource ->
                        requested.put(resource.sid(), resource.state().word()));
    }

    public Optional<String> ofNode(String node) {
        return Optional.ofNullable(status.path("node_status").path(node).textValue());
    }

    /** Returns the master's state of a guest whose type is {@code qemu} or {@code lxc}, or else the requested one. */
    public Optional<String> ofGuest(String type, String vmid) {
        String sid = ClusterMembers.sidOfGuest(type, vmid);
        return Optional.ofNullable(
                        status.path("service_status").path(sid).path("state").textValue())
                .or(() -> Optional.ofNullable(requested.get(sid)));
    }
}

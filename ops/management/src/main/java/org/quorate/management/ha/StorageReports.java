package org.quorate.management.ha;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.quorate.host.ResetForecast;
import org.quorate.host.StandardPaths;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.peer.PeerApiClient;

/** Gets the {@link ResetForecast} of this node, or of another one through its API. */
public record StorageReports(ManagedHost machine) implements HaHost.StorageExaminer {
    /** The route on which a node reports its forecast. */
    public static final String PATH = "/cluster/ha/storage";

    private static final String FOR_GUESTS = "guests";
    private static final String FOR_HOST_SERVICES = "host-services";
    private static final int MAX_CONDITIONS = 20;

    @Override
    public List<String> resetConditions(String node, boolean mayMount) throws IOException {
        JsonNode json = node.equals(machine.name())
                ? answer()
                : new PeerApiClient(machine).ask(node, PeerApiClient.QUESTION_SECONDS, PATH, Map.of());
        return json.path(mayMount ? FOR_HOST_SERVICES : FOR_GUESTS)
                .valueStream()
                .limit(MAX_CONDITIONS)
                .map(condition -> condition.asText().replaceAll("\\p{Cntrl}", " "))
                .toList();
    }

    /** Returns the answer of the route. A node without systemd has no guard. */
    public JsonNode answer() throws IOException {
        ObjectNode json = ApiJson.object();
        if (machine.files().exists(StandardPaths.SYSTEMD_MARKER)) {
            ResetForecast forecast = ResetForecast.of(Path.of("/"));
            forecast.forGuests().forEach(json.putArray(FOR_GUESTS)::add);
            forecast.forHostServices().forEach(json.putArray(FOR_HOST_SERVICES)::add);
        }
        return json;
    }
}

package org.quorate.management.ha;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.Resources;
import org.quorate.host.ManageableUnit;
import org.quorate.host.StandardPaths;
import org.quorate.host.systemd.Confinement;
import org.quorate.host.systemd.Systemctl;
import org.quorate.host.systemd.UnitReport;
import org.quorate.management.OperationException;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.peer.PeerApiClient;

/** Gets the {@link UnitReport} of this node, or of another one through its API. */
public record UnitReports(ManagedHost machine) {
    /** The route on which a node reports on the unit in the parameter {@code name}. */
    public static final String PATH = "/cluster/ha/unit";

    /** Returns the report of a node, or nothing if it does not run systemd. */
    public Optional<UnitReport> of(String node, String unit) throws IOException {
        if (node.equals(machine.name())) {
            return here(unit);
        }
        return fromJson(
                new PeerApiClient(machine).ask(node, 3 * PeerApiClient.QUESTION_SECONDS, PATH, Map.of("name", unit)));
    }

    /** Returns the answer of the route. */
    public JsonNode answer(String unit) throws IOException {
        return here(unit).map(UnitReports::toJson).orElseGet(ApiJson::object);
    }

    private Optional<UnitReport> here(String unit) throws IOException {
        if (!machine.files().exists(StandardPaths.SYSTEMD_MARKER)) {
            return Optional.empty();
        }
        List<String> others =
                managedUnits().stream().filter(name -> !name.equals(unit)).toList();
        return Optional.of(UnitReport.of(Systemctl.LOCAL, Path.of("/"), unit, others));
    }

    /** Returns the names of the units that HA manages, in their start order. */
    List<String> managedUnits() throws IOException {
        Resources resources = HaFiles.query(HaHost.of(machine), _ -> {}, files -> files.store.readResources());
        return resources.bySid().values().stream()
                .filter(each -> each.isManaged() && ServiceIds.isUnit(each.sid()))
                .map(Resource::sid)
                .sorted(Comparator.comparingInt(resources.order()::depth))
                .map(ServiceIds::name)
                .filter(name -> ManageableUnit.problem(name).isEmpty())
                .toList();
    }

    static ObjectNode toJson(UnitReport report) {
        ObjectNode json = ApiJson.object()
                .put("installed", report.installed())
                .put("starts-at-boot", report.startsAtBoot())
                .put("set-up", report.isSetUp())
                // Without this, release 1.1.1 warns that the node needs an upgrade.
                .put("contains-fully", true)
                .put("confinement", report.confinement().level().name().toLowerCase(Locale.ROOT))
                .put("reason", report.confinement().reason());
        report.parts().forEach(json.putArray("parts")::add);
        report.sharedParts().forEach(json.putObject("shared-parts")::put);
        report.dependents().forEach(json.putArray("dependents")::add);
        report.hazards().forEach(json.putArray("hazards")::add);
        report.localData().forEach(json.putArray("local-data")::add);
        return json;
    }

    static Optional<UnitReport> fromJson(JsonNode json) throws OperationException {
        if (json.isEmpty()) {
            return Optional.empty();
        }
        Confinement.Level level = Stream.of(Confinement.Level.values())
                .filter(each ->
                        each.name().equalsIgnoreCase(json.path("confinement").asText()))
                .findFirst()
                .orElseThrow(() -> new OperationException("its answer is not understood"));
        return Optional.of(new UnitReport(
                json.path("installed").asBoolean(),
                json.path("starts-at-boot").asBoolean(),
                json.path("set-up").asBoolean(),
                new Confinement(level, json.path("reason").asText()),
                json.path("parts").valueStream().map(JsonNode::asText).toList(),
                ApiJson.texts(json.path("shared-parts")),
                json.path("dependents").valueStream().map(JsonNode::asText).toList(),
                json.path("hazards").valueStream().map(JsonNode::asText).toList(),
                json.path("local-data").valueStream().map(JsonNode::asText).toList()));
    }
}

package org.quorate.management.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.base.IpAddress;
import org.quorate.ha.ServiceIds;
import org.quorate.host.ManageableUnit;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ParameterFormat;
import org.quorate.management.ParameterSchema;
import org.quorate.management.RequestSummary;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.ha.AddressReports;
import org.quorate.management.ha.HaHost;
import org.quorate.management.ha.HaOperations;
import org.quorate.management.ha.HaRequest;
import org.quorate.management.ha.UnitReports;
import org.quorate.management.host.Durability;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.keys.LoginTickets;

/** The routes of the HA manager (spec 75 §14.1). */
final class HaRequests {
    private final ManagedHost managedHost;
    private final OperatorConsole log;

    HaRequests(ManagedHost managedHost, OperatorConsole log) {
        this.managedHost = managedHost;
        this.log = log;
    }

    void addTo(RequestTable table) {
        table.view(
                "/cluster/ha",
                RequestSummary.list("The parts of the HA API"),
                (_, _) -> index("id", "status", "resources", "groups", "rules"));
        table.add(
                "GET /cluster/ha/status",
                RequestSummary.list("The parts of the HA status"),
                AccessLevel.LOGGED_IN,
                ParameterSchema.NONE,
                (_, _) -> index("name", "current", "manager_status", "disarm-ha", "arm-ha"));
        table.add(
                "GET " + UnitReports.PATH,
                RequestSummary.object("What this node finds out about a systemd unit for 'ha-manager add'"),
                AccessLevel.ROOT,
                ParameterSchema.NONE.required(
                        "name", (_, name) -> ManageableUnit.problem(name).orElse(null)),
                (parameters, _) -> new UnitReports(managedHost).answer(parameters.text("name")));
        table.add(
                "GET " + AddressReports.PATH,
                RequestSummary.object("What this node finds out about an address for 'ha-manager add'"),
                AccessLevel.ROOT,
                ParameterSchema.NONE.required("address", ParameterFormat.IP),
                (parameters, _) -> new AddressReports(managedHost).answer(IpAddress.of(parameters.text("address"))));
        for (HaRequest request : HaRequest.values()) {
            // Monitors poll the queries, and would repeat each warning about a file in the journal forever.
            HaOperations operations = new HaOperations(HaHost.of(managedHost), request.isChange() ? log : _ -> {});
            table.add(
                    request.route(),
                    request.summary(),
                    HaPermissions.levelOf(request),
                    Durability.NONE,
                    withBareNames(request.schema()),
                    (parameters, user) -> run(operations, request, parameters, user));
        }
    }

    private JsonNode run(HaOperations operations, HaRequest request, ValidatedParameters parameters, String user)
            throws OperationException {
        Map<String, String> values = parameters.matching(".*");
        values.computeIfPresent("sid", (_, sid) -> withType(sid));
        if (!request.isChange() || user.equals(LoginTickets.ROOT)) {
            return operations.run(request, values);
        }
        HaPermissions.requireUnprivileged(parameters);
        JsonNode answer = operations.run(request, values);
        // The other values may be long or secret.
        managedHost.logToCluster(
                user + " requested " + request.route() + ' ' + parameters.matching("sid|node|rule|group|state"), log);
        return answer;
    }

    private static ParameterSchema withBareNames(ParameterSchema schema) {
        ParameterFormat sid = schema.formats().get("sid");
        return sid == null
                ? schema
                : schema.optional(
                        "sid",
                        ParameterFormat.described(
                                sid.jsonSchema(), (name, value) -> sid.validate(name, withType(value))));
    }

    /** Ansible's module for HA resources removes the type from every id, since a guest's number is enough for Proxmox VE. */
    private static String withType(String sid) {
        if (IpAddress.parse(sid) != null) {
            return ServiceIds.ADDRESS_TYPE + ':' + sid;
        }
        return sid.endsWith(".service") && !sid.contains(":") ? ServiceIds.UNIT_TYPE + ':' + sid : sid;
    }

    private static List<Map<String, String>> index(String member, String... names) {
        return Stream.of(names).map(name -> Map.of(member, name)).toList();
    }
}

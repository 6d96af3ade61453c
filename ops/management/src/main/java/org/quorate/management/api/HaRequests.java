package org.quorate.management.api;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.host.ManageableUnit;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ParameterSchema;
import org.quorate.management.api.RequestTable.AccessLevel;
import org.quorate.management.ha.HaHost;
import org.quorate.management.ha.HaOperations;
import org.quorate.management.ha.HaRequest;
import org.quorate.management.ha.UnitReports;
import org.quorate.management.host.Durability;
import org.quorate.management.host.ManagedHost;

/** The routes of the HA manager (spec 75 §14.1). What needs the privilege Sys.Console on Proxmox VE is reserved to root here. */
final class HaRequests {
    private final ManagedHost managedHost;
    private final OperatorConsole log;

    HaRequests(ManagedHost managedHost, OperatorConsole log) {
        this.managedHost = managedHost;
        this.log = log;
    }

    void addTo(RequestTable table) {
        table.view("/cluster/ha", (_, _) -> index("id", "status", "resources", "groups", "rules"));
        table.add(
                "GET /cluster/ha/status",
                AccessLevel.LOGGED_IN,
                ParameterSchema.NONE,
                (_, _) -> index("name", "current", "manager_status", "disarm-ha", "arm-ha"));
        table.add(
                "GET " + UnitReports.PATH,
                AccessLevel.ROOT,
                ParameterSchema.NONE.required(
                        "name", (_, name) -> ManageableUnit.problem(name).orElse(null)),
                (parameters, _) -> new UnitReports(managedHost).answer(parameters.text("name")));
        for (HaRequest request : HaRequest.values()) {
            // Monitors poll the queries, and would repeat each warning about a file in the journal forever.
            HaOperations operations = new HaOperations(HaHost.of(managedHost), request.isChange() ? log : _ -> {});
            table.add(
                    request.route(),
                    request.isOpenToAuditors() ? AccessLevel.AUDITOR : AccessLevel.ROOT,
                    Durability.NONE,
                    request.schema(),
                    (parameters, _) -> operations.run(request, parameters.matching(".*")));
        }
    }

    private static List<Map<String, String>> index(String member, String... names) {
        return Stream.of(names).map(name -> Map.of(member, name)).toList();
    }
}

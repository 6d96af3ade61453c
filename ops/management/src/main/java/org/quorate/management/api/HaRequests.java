package org.quorate.management.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.quorate.base.IpAddress;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.ResourceSecrets;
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
import org.quorate.management.ha.NodePower;
import org.quorate.management.ha.StorageReports;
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
        table.add(
                "GET " + AddressReports.OWNERS_PATH,
                RequestSummary.object("Who has an address, as far as this node can find out"),
                AccessLevel.ROOT,
                ParameterSchema.NONE.required("address", ParameterFormat.IP),
                (parameters, _) -> new AddressReports(managedHost).probe(IpAddress.of(parameters.text("address"))));
        table.add(
                "GET " + StorageReports.PATH,
                RequestSummary.object("For which of its storage this node is reset when it is cut off"),
                AccessLevel.ROOT,
                ParameterSchema.NONE,
                (_, _) -> new StorageReports(managedHost).answer());
        table.add(
                "POST " + NodePower.PATH,
                RequestSummary.change("Begin the part of this node in a shutdown of the cluster"),
                AccessLevel.ROOT,
                Durability.NONE,
                NodePower.PARAMETERS,
                (parameters, _) -> {
                    new NodePower(managedHost)
                            .shutDown("", parameters.number("timeout", 0), parameters.number("deadline", 0));
                    return null;
                });
        for (HaRequest request : HaRequest.values()) {
            // Monitors poll the queries, and would repeat each warning about a file in the journal forever.
            HaOperations operations = new HaOperations(HaHost.of(managedHost), request.isChange() ? log : _ -> {});
            table.add(
                    request.route(),
                    request.summary(),
                    HaPermissions.levelOf(request),
                    Durability.NONE,
                    withBareNames(request == HaRequest.SET_RESOURCE ? withMasks(request.schema()) : request.schema()),
                    (parameters, user) -> run(operations, request, parameters, user));
        }
    }

    private JsonNode run(HaOperations operations, HaRequest request, ValidatedParameters parameters, String user)
            throws OperationException {
        Map<String, String> values = parameters.matching(".*");
        values.computeIfPresent("sid", (_, sid) -> withType(sid));
        ResourceSecrets.KEYS.forEach(key -> values.remove(key, ResourceSecrets.MASK));
        if (user.equals(LoginTickets.ROOT)) {
            return operations.run(request, values);
        }
        if (!request.isChange()) {
            return operations.withoutRoot().run(request, values);
        }
        HaPermissions.requireUnprivileged(request.check(values));
        JsonNode answer = operations.withoutRoot().run(request, values);
        // The other values may be long or secret.
        managedHost.logToCluster(
                user + " requested " + request.route() + ' ' + parameters.matching("sid|node|rule|group|state"), log);
        return answer;
    }

    /** A client such as Ansible sends back what it has read, so in an update the mask of a secret stands for the present value. */
    private static ParameterSchema withMasks(ParameterSchema schema) {
        ParameterSchema lenient = schema;
        for (String key : ResourceSecrets.KEYS) {
            ParameterFormat format = Objects.requireNonNull(schema.formats().get(key));
            lenient = lenient.optional(
                    key,
                    ParameterFormat.described(
                            format.jsonSchema(),
                            (name, value) -> value.equals(ResourceSecrets.MASK) ? null : format.validate(name, value)));
        }
        return lenient;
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

package org.quorate.management.ha;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.management.OperationException;
import org.quorate.management.ParameterFormat;
import org.quorate.management.ParameterSchema;
import org.quorate.management.RequestSummary;
import org.quorate.management.ValidatedParameters;

/** The HA operations, each with its route and its parameters. The paths below {@code /quorate} are Quorate's extensions. */
public enum HaRequest {
    STATUS(
            "GET /cluster/ha/status/current",
            RequestSummary.list("The quorum, the master, fencing, the LRMs and the services"),
            ParameterSchema.NONE),
    STATUS_FILES(
            "GET /cluster/ha/status/manager_status",
            RequestSummary.object("The status files of the master and the LRMs"),
            ParameterSchema.NONE),
    DISARM(
            "POST /cluster/ha/status/disarm-ha",
            RequestSummary.change("Ask the master to release all watchdogs"),
            ParameterSchema.NONE.required("resource-mode", ParameterFormat.oneOf(List.of("freeze", "ignore")))),
    ARM(
            "POST /cluster/ha/status/arm-ha",
            RequestSummary.change("Ask the master to resume fencing and recovery"),
            ParameterSchema.NONE),

    LIST_RESOURCES(
            "GET /cluster/ha/resources",
            RequestSummary.list("The HA resources"),
            ParameterSchema.NONE.optional("type", ParameterFormat.TEXT)),
    READ_RESOURCE("GET /cluster/ha/resources/{sid}", RequestSummary.object("An HA resource"), HaParameters.OF_SID),
    ADD_RESOURCE("POST /cluster/ha/resources", RequestSummary.change("Add an HA resource"), HaParameters.RESOURCE),
    SET_RESOURCE(
            "PUT /cluster/ha/resources/{sid}",
            RequestSummary.change("Change an HA resource"),
            HaParameters.updating(HaParameters.RESOURCE)),
    REMOVE_RESOURCE(
            "DELETE /cluster/ha/resources/{sid}",
            RequestSummary.change("Remove an HA resource"),
            HaParameters.OF_SID.flag("purge")),
    MIGRATE(
            "POST /cluster/ha/resources/{sid}/migrate",
            RequestSummary.object("Ask the master to migrate a service"),
            HaParameters.MIGRATION),
    RELOCATE(
            "POST /cluster/ha/resources/{sid}/relocate",
            RequestSummary.object("Ask the master to stop a service and start it on another node"),
            HaParameters.MOVE),

    LIST_RULES("GET /cluster/ha/rules", RequestSummary.list("The HA rules"), HaParameters.RULE_FILTER),
    READ_RULE("GET /cluster/ha/rules/{rule}", RequestSummary.object("An HA rule"), HaParameters.OF_RULE),
    ADD_RULE("POST /cluster/ha/rules", RequestSummary.change("Add an HA rule"), HaParameters.RULE),
    SET_RULE(
            "PUT /cluster/ha/rules/{rule}",
            RequestSummary.change("Change an HA rule"),
            HaParameters.updating(HaParameters.RULE)),
    REMOVE_RULE("DELETE /cluster/ha/rules/{rule}", RequestSummary.change("Remove an HA rule"), HaParameters.OF_RULE),

    LIST_GROUPS("GET /cluster/ha/groups", RequestSummary.list("The HA groups"), ParameterSchema.NONE),
    READ_GROUP("GET /cluster/ha/groups/{group}", RequestSummary.object("An HA group"), HaParameters.OF_GROUP),
    ADD_GROUP("POST /cluster/ha/groups", RequestSummary.change("Add an HA group"), HaParameters.NEW_GROUP),
    SET_GROUP(
            "PUT /cluster/ha/groups/{group}",
            RequestSummary.change("Change an HA group"),
            HaParameters.updating(HaParameters.GROUP)),
    REMOVE_GROUP(
            "DELETE /cluster/ha/groups/{group}", RequestSummary.change("Remove an HA group"), HaParameters.OF_GROUP),

    EXPLAIN(
            "GET /quorate/ha/resources/{sid}/explain",
            RequestSummary.object("Why a service runs where it does, or why it does not run"),
            HaParameters.OF_SID),
    STOP(
            "POST /quorate/ha/resources/{sid}/stop",
            RequestSummary.change("Ask the master to stop a service, with a timeout in seconds"),
            HaParameters.OF_SID.required("timeout", ParameterFormat.atLeast(0))),
    RESTART(
            "POST /quorate/ha/resources/{sid}/restart",
            RequestSummary.change("Ask the master to stop a service and to start it again"),
            HaParameters.OF_SID),
    CLEANUP(
            "POST /quorate/ha/resources/{sid}/cleanup",
            RequestSummary.change("Ask the master to forget the failures of a service, and to end its error state"),
            HaParameters.OF_SID),
    ACCEPT_STALE(
            "POST /quorate/ha/resources/{sid}/accept-stale",
            RequestSummary.change(
                    "Ask the master to recover a service that waits for its data. What only its lost node has is given up."),
            HaParameters.OF_SID),
    ENABLE_MAINTENANCE(
            "POST /quorate/ha/nodes/{node}/maintenance",
            RequestSummary.change("Ask the master to move all services off a node"),
            HaParameters.OF_NODE),
    DISABLE_MAINTENANCE(
            "DELETE /quorate/ha/nodes/{node}/maintenance",
            RequestSummary.change("End the maintenance of a node"),
            HaParameters.OF_NODE),
    CONFIRM_OFF(
            "POST /quorate/ha/nodes/{node}/confirm-off",
            RequestSummary.change(
                    "Declare that an absent node is powered off. If it runs, its services will run twice."),
            HaParameters.OF_NODE),
    READ_OPTIONS("GET /quorate/ha/options", RequestSummary.object("The settings of leases"), ParameterSchema.NONE),
    SET_OPTIONS(
            "PUT /quorate/ha/options", RequestSummary.change("Change the settings of leases"), HaParameters.OPTIONS),
    LIST_FENCE_DEVICES(
            "GET /quorate/ha/fence-devices",
            RequestSummary.list("The fence devices, without their secrets"),
            ParameterSchema.NONE),
    SET_FENCE_DEVICE(
            "PUT /quorate/ha/fence-devices/{node}",
            RequestSummary.change("Create or change the fence device of a node"),
            HaParameters.FENCE_DEVICE),
    REMOVE_FENCE_DEVICE(
            "DELETE /quorate/ha/fence-devices/{node}",
            RequestSummary.change("Remove the fence device of a node"),
            HaParameters.OF_FENCE_DEVICE),
    TEST_FENCE_DEVICE(
            "POST /quorate/ha/fence-devices/{node}/test",
            RequestSummary.object("Ask the fence device of a node whether the power is on"),
            HaParameters.OF_FENCE_DEVICE),
    SHUTDOWN(
            "POST /quorate/ha/shutdown",
            RequestSummary.object("Order all present nodes to stop their services and to power off"),
            HaParameters.SHUTDOWN);

    /** The names of the properties of a resource that only Quorate has. */
    public static final List<String> SERVICE_OPTIONS = HaParameters.SERVICE_OPTIONS;

    /** The format of a resource's type. */
    public static final ParameterFormat RESOURCE_TYPE = HaParameters.RESOURCE_TYPE;

    private final String route;
    private final RequestSummary summary;
    private final ParameterSchema schema;

    HaRequest(String route, RequestSummary summary, ParameterSchema schema) {
        this.summary = summary;
        this.route = route;
        this.schema = schema;
    }

    /** Returns the method and the path, such as {@code GET /cluster/ha/rules/{rule}}. */
    public String route() {
        return route;
    }

    public RequestSummary summary() {
        return summary;
    }

    public ParameterSchema schema() {
        return schema;
    }

    /** Returns whether the operation writes a file. */
    public boolean isChange() {
        return !route.startsWith("GET ") && this != TEST_FENCE_DEVICE;
    }

    /** Returns what Proxmox's ha-manager prints before the error for an invalid rule. */
    public String invalidRulePrefix() {
        return (this == ADD_RULE ? RuleOperations.ADD_FAILED : RuleOperations.SET_FAILED) + "400 ";
    }

    /**
     * Validates parameters against the schema and, for a rule, against its type.
     *
     * @throws OperationException with an error for each invalid parameter
     */
    public ValidatedParameters check(Map<String, String> values) throws OperationException {
        Map<String, String> errors = new TreeMap<>(schema.validate(values));
        if (this == ADD_RULE || this == SET_RULE) {
            errors.putAll(HaParameters.ruleErrors(values, this == ADD_RULE));
        }
        if (!errors.isEmpty()) {
            throw new OperationException(OperationException.Kind.PARAMETER, "Parameter verification failed.", errors);
        }
        return schema.check(values);
    }
}

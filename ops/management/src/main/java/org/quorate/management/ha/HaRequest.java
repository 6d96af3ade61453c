package org.quorate.management.ha;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.management.OperationException;
import org.quorate.management.ParameterFormat;
import org.quorate.management.ParameterSchema;
import org.quorate.management.ValidatedParameters;

/** The HA operations, each with its route and its parameters. The paths below {@code /quorate} are Quorate's extensions. */
public enum HaRequest {
    STATUS("GET /cluster/ha/status/current", ParameterSchema.NONE),
    STATUS_FILES("GET /cluster/ha/status/manager_status", ParameterSchema.NONE),
    DISARM(
            "POST /cluster/ha/status/disarm-ha",
            ParameterSchema.NONE.required("resource-mode", ParameterFormat.oneOf(List.of("freeze", "ignore")))),
    ARM("POST /cluster/ha/status/arm-ha", ParameterSchema.NONE),

    LIST_RESOURCES("GET /cluster/ha/resources", ParameterSchema.NONE.optional("type", ParameterFormat.TEXT)),
    READ_RESOURCE("GET /cluster/ha/resources/{sid}", HaParameters.OF_SID),
    ADD_RESOURCE("POST /cluster/ha/resources", HaParameters.RESOURCE),
    SET_RESOURCE("PUT /cluster/ha/resources/{sid}", HaParameters.updating(HaParameters.RESOURCE)),
    REMOVE_RESOURCE("DELETE /cluster/ha/resources/{sid}", HaParameters.OF_SID.flag("purge")),
    MIGRATE("POST /cluster/ha/resources/{sid}/migrate", HaParameters.MOVE),
    RELOCATE("POST /cluster/ha/resources/{sid}/relocate", HaParameters.MOVE),

    LIST_RULES("GET /cluster/ha/rules", HaParameters.RULE_FILTER),
    READ_RULE("GET /cluster/ha/rules/{rule}", HaParameters.OF_RULE),
    ADD_RULE("POST /cluster/ha/rules", HaParameters.RULE),
    SET_RULE("PUT /cluster/ha/rules/{rule}", HaParameters.updating(HaParameters.RULE)),
    REMOVE_RULE("DELETE /cluster/ha/rules/{rule}", HaParameters.OF_RULE),

    LIST_GROUPS("GET /cluster/ha/groups", ParameterSchema.NONE),
    READ_GROUP("GET /cluster/ha/groups/{group}", HaParameters.OF_GROUP),
    ADD_GROUP("POST /cluster/ha/groups", HaParameters.NEW_GROUP),
    SET_GROUP("PUT /cluster/ha/groups/{group}", HaParameters.updating(HaParameters.GROUP)),
    REMOVE_GROUP("DELETE /cluster/ha/groups/{group}", HaParameters.OF_GROUP),

    EXPLAIN("GET /quorate/ha/resources/{sid}/explain", HaParameters.OF_SID),
    STOP("POST /quorate/ha/resources/{sid}/stop", HaParameters.OF_SID.required("timeout", ParameterFormat.atLeast(0))),
    RESTART("POST /quorate/ha/resources/{sid}/restart", HaParameters.OF_SID),
    CLEANUP("POST /quorate/ha/resources/{sid}/cleanup", HaParameters.OF_SID),
    ENABLE_MAINTENANCE("POST /quorate/ha/nodes/{node}/maintenance", HaParameters.OF_NODE),
    DISABLE_MAINTENANCE("DELETE /quorate/ha/nodes/{node}/maintenance", HaParameters.OF_NODE),
    CONFIRM_OFF("POST /quorate/ha/nodes/{node}/confirm-off", HaParameters.OF_NODE),
    READ_OPTIONS("GET /quorate/ha/options", ParameterSchema.NONE),
    SET_OPTIONS("PUT /quorate/ha/options", HaParameters.OPTIONS),
    LIST_FENCE_DEVICES("GET /quorate/ha/fence-devices", ParameterSchema.NONE),
    SET_FENCE_DEVICE("PUT /quorate/ha/fence-devices/{node}", HaParameters.FENCE_DEVICE),
    REMOVE_FENCE_DEVICE("DELETE /quorate/ha/fence-devices/{node}", HaParameters.OF_FENCE_DEVICE),
    TEST_FENCE_DEVICE("POST /quorate/ha/fence-devices/{node}/test", HaParameters.OF_FENCE_DEVICE),
    SHUTDOWN("POST /quorate/ha/shutdown", HaParameters.SHUTDOWN);

    /** The names of the properties of a resource that only Quorate has. */
    public static final List<String> SERVICE_OPTIONS = HaParameters.SERVICE_OPTIONS;

    /** The format of a resource's type. */
    public static final ParameterFormat RESOURCE_TYPE = HaParameters.RESOURCE_TYPE;

    private final String route;
    private final ParameterSchema schema;

    HaRequest(String route, ParameterSchema schema) {
        this.route = route;
        this.schema = schema;
    }

    /** Returns the method and the path, such as {@code GET /cluster/ha/rules/{rule}}. */
    public String route() {
        return route;
    }

    public ParameterSchema schema() {
        return schema;
    }

    /** Returns whether the operation writes a file. */
    public boolean isChange() {
        return !route.startsWith("GET ") && this != TEST_FENCE_DEVICE;
    }

    /** Returns whether an auditor may run the operation. The fence devices are in a file that only root can read. */
    public boolean isOpenToAuditors() {
        return route.startsWith("GET ") && this != LIST_FENCE_DEVICES;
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

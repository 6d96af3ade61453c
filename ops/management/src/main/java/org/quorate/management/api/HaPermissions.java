package org.quorate.management.api;

import java.util.List;
import org.quorate.ha.config.HealthCheck;
import org.quorate.ha.config.PropertyValues;
import org.quorate.management.OperationException;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.ha.HaOperations;
import org.quorate.management.ha.HaRequest;

/**
 * Decides who may run an HA operation. Root keeps whatever chooses a command that runs as root, powers machines off, or
 * vouches for a fact on which fencing relies.
 */
final class HaPermissions {
    private static final List<String> ROOT_PROPERTIES =
            List.of("agent", "params", "disabled-on", "on-isolation", "storage-is-fenced", "lease-in-vms");

    private HaPermissions() {}

    static AccessLevel levelOf(HaRequest request) {
        return switch (request) {
            case LIST_FENCE_DEVICES, SET_FENCE_DEVICE, REMOVE_FENCE_DEVICE, TEST_FENCE_DEVICE, CONFIRM_OFF, SHUTDOWN ->
                AccessLevel.ROOT;
            default -> request.isChange() ? AccessLevel.HA_OPERATOR : AccessLevel.AUDITOR;
        };
    }

    /** Refuses the parameters of a change that only root may make. */
    static void requireUnprivileged(ValidatedParameters parameters) throws OperationException {
        List<String> deleted = PropertyValues.list(parameters.text("delete"));
        for (String property : ROOT_PROPERTIES) {
            if (parameters.has(property) || deleted.contains(property)) {
                throw HaOperations.onlyRootCan("change '" + property + "'");
            }
        }
        if (parameters.has("check")
                && HealthCheck.parse(parameters.text("check").strip()) instanceof HealthCheck.Command) {
            throw HaOperations.onlyRootCan("set a check that runs a command");
        }
    }
}

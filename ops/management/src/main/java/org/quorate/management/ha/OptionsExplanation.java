package org.quorate.management.ha;

import java.util.ArrayList;
import java.util.List;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.HealthCheck;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.ResourceSecrets;
import org.quorate.ha.config.ServiceOptions;
import org.quorate.ha.config.StartOrder;
import org.quorate.ha.status.JobResult;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;

/** Says what its prerequisites, its check and {@code on-isolation} mean for one service. */
record OptionsExplanation(HaSnapshot snapshot, Resource resource) {
    /** Returns why the LRM does not start the service, or nothing if it has not reported that it waits. */
    List<String> waiting(ServiceEntry entry) {
        boolean isWaiting = !entry.running
                && snapshot.lrm(entry.node).results().values().stream()
                        .anyMatch(result ->
                                result.sid().equals(resource.sid()) && result.exitCode() == JobResult.WAITING);
        if (!isWaiting) {
            return List.of();
        }
        if (!ServiceIds.isHostService(resource.sid())) {
            return List.of(
                    "By the option guest-order, it waits for guests with a lower 'startup' order, for its own check,"
                            + " or for its own 'up' delay. The deadline of that option ends the wait.");
        }
        if (snapshot.resources().order().isCyclic(resource.sid())) {
            return List.of("Its start order has a cycle, so it never starts. Change the property 'after'.");
        }
        List<String> reasons = resource.options().after().stream()
                .filter(sid -> snapshot.entry(sid)
                        .filter(other ->
                                other.state == ServiceState.STARTED && other.running && other.node.equals(entry.node))
                        .isEmpty())
                .map(this::missing)
                .toList();
        return reasons.isEmpty()
                ? List.of("The LRM of " + entry.node + " has not yet seen all its prerequisites run.")
                : reasons;
    }

    private String missing(String sid) {
        HaStatusEntries entries = new HaStatusEntries(snapshot);
        return snapshot.resource(sid).isEmpty()
                ? "Its prerequisite " + sid + " is not an HA resource. Add it, or change the property 'after'."
                : "It waits for its prerequisite " + sid + " ("
                        + entries.serviceNode(sid).orElse("---") + ", " + entries.serviceState(sid)
                        + "). See 'ha-manager explain " + sid + "'.";
    }

    /** Returns a sentence for each option that has an effect. */
    List<String> sentences(boolean showsSecrets) {
        ServiceOptions options = resource.options();
        List<String> sentences = new ArrayList<>();
        if (!options.after().isEmpty()) {
            sentences.add("It starts after " + String.join(", ", options.after()) + '.');
        }
        HealthCheck check = options.check();
        if (check != null) {
            sentences.add("Its check is that " + condition(check, showsSecrets) + " within " + options.checkSeconds()
                    + " s. It has "
                    + options.readySeconds() + " s to pass after a start, and has failed after "
                    + options.checkFailures()
                    + " missed in a row.");
        }
        boolean isLeased = snapshot.entry(resource.sid())
                .filter(entry -> snapshot.isLeased(entry.node))
                .isPresent();
        if (isLeased
                || options.onIsolation()
                        != ServiceOptions.defaults(resource.sid()).onIsolation()) {
            sentences.add(isolation() + (isLeased ? "" : " That applies only while its node has a lease."));
            if (ServiceIds.isUnit(resource.sid()) && options.onIsolation() != OnIsolation.RESET) {
                sentences.add("The guard resets the node instead if work of the unit may run in another cgroup.");
            }
        }
        return sentences;
    }

    private static String condition(HealthCheck check, boolean showsSecrets) {
        return switch (check) {
            case HealthCheck.Command command -> (showsSecrets ? "'" + command.line() + "'" : "a command") + " succeeds";
            case HealthCheck.GuestAgent _ -> "its guest agent answers";
            case HealthCheck.Tcp tcp -> "port " + tcp.port() + " of " + tcp.host() + " accepts a connection";
            case HealthCheck.Http http ->
                (showsSecrets || !ResourceSecrets.isSecret("check", http.url()) ? http.url() : "a URL") + " answers";
        };
    }

    private String isolation() {
        StartOrder order = snapshot.resources().order();
        return "If its node is isolated, "
                + switch (order.onIsolation(resource.sid())) {
                    case FREEZE ->
                        "it is paused, and continues unless another node has taken it over."
                                + (ServiceIds.isUnit(resource.sid())
                                        ? " It is killed instead if its stop would act after a takeover."
                                        : "");
                    case AUTO ->
                        "it is paused, and killed unless the guard can show that nothing of it can still reach shared storage.";
                    case RESET -> "the node is reset.";
                    case KILL ->
                        resource.options().onIsolation() == OnIsolation.FREEZE
                                ? "it is killed, because a prerequisite cannot be paused."
                                : "it is killed.";
                };
    }
}

package org.quorate.cli.ha;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.ha.plan.Forecast;
import org.quorate.ha.status.OffConfirmationsJson;
import org.quorate.ha.store.PveStore;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ha.HaOperations;
import org.quorate.management.ha.HaRequest;
import org.quorate.management.ha.HaSnapshot;

/** Runs the {@code ha-manager} commands that change a file, for real or as a dry run. */
record HaChangeCommand(
        HaCommandLine.Node target, HaOperations operations, OperatorConsole console, boolean isInteractive) {
    /** Returns the exit status. */
    int run(HaSubcommand verb, HaSubcommand.Call call) throws IOException {
        boolean isDryRun = call.presentation().isOn("dry-run");
        if (verb == HaSubcommand.CONFIRM_OFF && !isDryRun) {
            warnOfConfirmation(call);
        }
        HaOperations.DryRun dryRun = isDryRun ? operations.dryRun(verb.request(), call.parameters()) : null;
        JsonNode result = dryRun == null ? operations.run(verb.request(), call.parameters()) : dryRun.result();
        List<Forecast.Change> forecast = dryRun == null ? null : forecast(verb, call, dryRun);
        boolean isBlocked = result.has("blocking-resources");
        String task = verb.request() == HaRequest.MIGRATE ? "migrate" : "relocate";
        if (isBlocked) {
            console.warn(refusal(task, result));
        }
        if (call.presentation().isOn("json")) {
            console.print(HaJson.change(verb, result, forecast));
        } else if (forecast != null) {
            print(forecast);
        } else if (verb == HaSubcommand.CONFIRM_OFF) {
            console.print("Confirmed. The master may now recover the services of "
                    + call.parameters().get("node") + ". The confirmation ends when the node returns.");
        } else if (!isBlocked) {
            for (JsonNode partner : result.path("comigrated-resources")) {
                console.print("also %s resource '%s' in positive affinity with resource '%s' to target node '%s'"
                        .formatted(
                                task,
                                partner.asText(),
                                result.path("sid").asText(),
                                result.path("requested-node").asText()));
            }
        }
        return isBlocked ? HaCommandLine.FAILED : 0;
    }

    private List<Forecast.Change> forecast(HaSubcommand verb, HaSubcommand.Call call, HaOperations.DryRun dryRun)
            throws OperationException {
        HaSnapshot snapshot = snapshot();
        Map<String, String> files = new TreeMap<>(dryRun.changedFiles());
        if (verb == HaSubcommand.CONFIRM_OFF) {
            files.put(
                    PveStore.MANAGER_STATUS,
                    DryRunForecast.statusAfterFencing(
                            snapshot,
                            call.parameters().getOrDefault("node", ""),
                            OffConfirmationsJson.parse(files.getOrDefault(PveStore.CONFIRMATIONS, ""))
                                    .keySet()));
        }
        return DryRunForecast.of(target, snapshot, files);
    }

    /** The operation itself reports the faults of the files that concern it. */
    private HaSnapshot snapshot() throws OperationException {
        return new HaOperations(target.host(), _ -> {}).snapshot();
    }

    private static String refusal(String task, JsonNode move) {
        String sid = move.path("sid").asText();
        String node = move.path("requested-node").asText();
        return "cannot %s resource '%s' to node '%s':\n".formatted(task, sid, node)
                + move.path("blocking-resources")
                        .valueStream()
                        .map(partner -> "\n- resource '%s' on target node '%s' in negative affinity with resource '%s'"
                                .formatted(partner.path("sid").asText(), node, sid))
                        .collect(Collectors.joining());
    }

    private void warnOfConfirmation(HaSubcommand.Call call) throws IOException {
        // The operator is not asked about a node that would be refused.
        HaOperations.DryRun _ = operations.dryRun(HaRequest.CONFIRM_OFF, call.parameters());
        String node = call.parameters().getOrDefault("node", "");
        Set<String> services = snapshot().status().servicesOn(node).keySet();
        console.warn("WARNING: If " + node
                + " is running and merely unreachable, its services will run twice, which can destroy"
                + " their data.\nServices of " + node + ": "
                + (services.isEmpty() ? "none" : String.join(", ", services)));
        if (isInteractive
                && !call.presentation().isOn("yes")
                && !console.confirms("Type 'yes' if you have checked that " + node + " is powered off: ")) {
            throw new OperationException("nothing was confirmed");
        }
    }

    private void print(List<Forecast.Change> forecast) {
        console.print(
                forecast.isEmpty()
                        ? "Dry run: nothing was changed. No service would start, stop or move."
                        : "Dry run: nothing was changed. The master would do this:");
        forecast.forEach(change -> console.print("  " + change.sid() + ": " + DryRunForecast.words(change)));
    }
}

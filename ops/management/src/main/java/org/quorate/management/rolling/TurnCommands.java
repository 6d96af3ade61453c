package org.quorate.management.rolling;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.quorate.ha.ServiceIds;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ha.DryRunForecast;
import org.quorate.management.ha.HaHost;
import org.quorate.management.ha.HaOperations;
import org.quorate.management.ha.HaRequest;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.rolling.state.RollingFile;
import org.quorate.management.rolling.state.RollingState;

/** Gives the HA master the commands of a node's turn, unless the operation has changed since its state was read. */
record TurnCommands(ManagedHost host, OperatorConsole log, StepWatch watch) {
    void setMaintenance(RollingState state, boolean isOn) throws IOException {
        request(
                state,
                isOn ? HaRequest.ENABLE_MAINTENANCE : HaRequest.DISABLE_MAINTENANCE,
                Map.of("node", state.node()));
    }

    void cleanUp(RollingState state, String sid) throws IOException {
        request(state, HaRequest.CLEANUP, Map.of("sid", sid));
    }

    void recall(RollingState state, String sid) throws IOException {
        request(
                state,
                ServiceIds.migratesLive(sid) ? HaRequest.MIGRATE : HaRequest.RELOCATE,
                Map.of("sid", sid, "node", state.node()));
    }

    boolean isStored(RollingState state) throws IOException {
        return new RollingFile(host).read().equals(Optional.of(state));
    }

    private void request(RollingState state, HaRequest request, Map<String, String> parameters) throws IOException {
        // The checks take seconds, in which the operator may have paused the operation.
        if (isStored(state)) {
            JsonNode result = new HaOperations(HaHost.of(host), log).run(request, parameters);
            if (result.has("blocking-resources")) {
                log.warn(DryRunForecast.refusalOfMove(request, result));
            }
        }
        watch.unsettle();
    }
}

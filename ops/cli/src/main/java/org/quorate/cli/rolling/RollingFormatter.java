package org.quorate.cli.rolling;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.quorate.management.rolling.RollingJob;
import org.quorate.management.rolling.RollingOperation;
import org.quorate.management.rolling.state.RollingPlan;
import org.quorate.management.rolling.state.RollingState;
import org.quorate.management.rolling.state.RollingState.Status;
import org.quorate.management.rolling.state.RollingStep;
import org.quorate.tools.output.JsonOutput;

/** Formats the plan and the state of a rolling operation. */
public final class RollingFormatter {
    private RollingFormatter() {}

    static String plan(RollingOperation.Preview preview) {
        RollingPlan plan = preview.plan();
        List<String> lines = new ArrayList<>(List.of("A rolling " + plan.action() + " takes these nodes in turn:"));
        plan.nodes()
                .forEach(node ->
                        lines.add("  " + node + ": " + preview.forecasts().get(node)));
        if (plan.nodes().size() > 1) {
            lines.add(
                    "This forecast assumes the present placement of the HA services, which an earlier turn can change.");
        }
        lines.add("The steps on each node are:");
        plan.steps().forEach(step -> lines.add("  " + describe(step, plan)));
        lines.add(preview.interruptions().isEmpty() ? "It interrupts no guest and no HA service." : "It interrupts:");
        preview.interruptions().forEach(interruption -> lines.add("  " + interruption.text()));
        lines.addAll(preview.remarks());
        lines.add("'quorate rolling pause' or 'quorate rolling abort' stops the operation after its current step.");
        return String.join("\n", lines);
    }

    private static String describe(RollingStep step, RollingPlan plan) {
        return step.description()
                + switch (step) {
                    case DRAIN -> plan.onlyRestarts() ? ", unless they can keep running" : "";
                    case BEFORE -> ": " + plan.before();
                    case COMMAND -> ": " + RollingJob.quoted(plan.command());
                    case RESTART -> plan.command().isEmpty() ? "" : ", if an upgrade has left old ones running";
                    case REBOOT -> plan.stopsGuests() ? ", which shuts down the guests that HA does not manage" : "";
                    case AFTER -> ": " + plan.after();
                    case RETURN -> ", except those with --failback 0 and their groups";
                    default -> "";
                };
    }

    static String progress(RollingState state) {
        return state.node() + " (" + (state.position().turn() + 1) + " of "
                + state.plan().nodes().size() + "): " + state.step().description()
                + (state.reason().isEmpty() ? "" : ": " + state.reason().replace("\n", "; "));
    }

    static String status(RollingState state) {
        StringBuilder text = new StringBuilder(
                "The rolling " + state.plan().action() + " is " + state.status().word() + ".\n");
        for (String node : state.plan().nodes()) {
            String progress = progressOf(node, state);
            text.append("  " + node + ": "
                    + (progress.equals("current")
                            ? describe(state.step(), state.plan())
                                    + " (since %tF %<tT)"
                                            .formatted(state.position().sinceMs())
                            : progress)
                    + '\n');
        }
        text.append(state.reason().isEmpty() ? "" : "Reason:\n" + state.reason().indent(2));
        text.append(
                state.output().isEmpty()
                        ? ""
                        : "End of the output:\n" + state.output().indent(2));
        List<String> noout = state.details().turn().noout();
        if (!noout.isEmpty()) {
            text.append("Ceph's noout on " + String.join(", ", noout)
                    + (state.status().hasEnded()
                            ? " is being cleared.\n"
                            : " stays until the node is back, or until an abort.\n"));
        }
        return (text + advice(state)).strip();
    }

    private static String progressOf(String node, RollingState state) {
        int ahead = state.plan().nodes().indexOf(node) - state.position().turn();
        return ahead < 0 || state.status() == Status.DONE ? "done" : ahead == 0 ? "current" : "pending";
    }

    private static String advice(RollingState state) {
        String others =
                "\nIf you have completed it by hand: quorate rolling resume --skip\nTo give up: quorate rolling abort";
        return switch (state.status()) {
            case RUNNING, DONE -> "";
            case PAUSED ->
                "To go on: quorate rolling resume"
                        + (state.awaitsGuests()
                                ? "\nTo go on without the guests that are not back: quorate rolling resume --skip"
                                : "")
                        + "\nTo give up: quorate rolling abort";
            case JOB_FAILED -> "To repeat the step: quorate rolling resume" + others;
            case JOB_LOST -> "To repeat the step: quorate rolling resume --retry" + others;
            case ABORTED ->
                "The abort has not stopped a running command, and no further hook runs."
                        + (state.position().ownsMaintenance()
                                ? "\nThe node stays in HA maintenance until its turn in the next operation.\nTo end that now: ha-manager crm-command node-maintenance disable "
                                        + state.node()
                                : "");
        };
    }

    /** Returns the document {@code quorate.rolling} (docs/reference/json.md). */
    public static String json(Optional<RollingState> found) {
        ObjectNode json = JsonOutput.begin("quorate.rolling")
                .put("status", found.map(state -> state.status().word()).orElse("none"));
        found.ifPresent(state -> {
            json.put("action", state.plan().action())
                    .put("step", state.step().name().toLowerCase(Locale.ROOT))
                    .put("since_ms", state.position().sinceMs())
                    .put("reason", state.reason().isEmpty() ? null : state.reason())
                    .put("output", state.output().isEmpty() ? null : state.output());
            state.plan().command().forEach(json.putArray("command")::add);
            state.plan()
                    .nodes()
                    .forEach(node -> json.withArrayProperty("nodes")
                            .addObject()
                            .put("name", node)
                            .put("progress", progressOf(node, state)));
        });
        return json.toString();
    }
}

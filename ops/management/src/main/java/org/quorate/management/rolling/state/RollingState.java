package org.quorate.management.rolling.state;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import org.quorate.management.OperationException;

/**
 * A rolling operation and its progress. The components are the members of the state file, which the doctor reads too.
 *
 * @param id 16 hexadecimal digits
 * @param revision grows with every write, also from one operation to the next
 * @param reason what the step waits for, or why the operation is paused; it never quotes the operator's commands
 * @param output the end of a failed job's output
 * @param details the one component that is stored in another file
 */
public record RollingState(
        String id,
        long revision,
        RollingPlan plan,
        Position position,
        Status status,
        String reason,
        String output,
        RollingDetails details) {
    /** The version of the file. Unknown members are ignored, so it changes only if that would be unsafe. */
    public static final int FORMAT = 1;

    private static final ObjectMapper JSON = new ObjectMapper()
            .setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(
                    DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
                    DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);

    /** Whether the operation advances. */
    public enum Status {
        RUNNING,
        PAUSED,
        /** It is paused, because the job of its step has failed. */
        JOB_FAILED,
        /** It is paused, because the job of its step has ended without an exit status. */
        JOB_LOST,
        DONE,
        ABORTED;

        public boolean hasEnded() {
            return this == DONE || this == ABORTED;
        }

        /** Returns {@code running}, {@code paused}, {@code done} or {@code aborted}. */
        public String word() {
            return this == RUNNING || hasEnded() ? name().toLowerCase(Locale.ROOT) : "paused";
        }
    }

    /**
     * How far the operation has come.
     *
     * @param turn the index of the current node in the plan
     * @param attempt how often the operator has had the job of this step repeated
     * @param sinceMs when the step began or was resumed, in ms since the epoch
     * @param ownsMaintenance whether this operation, or an aborted one before it, has put the node into HA
     *     maintenance, so that the turn has to end that
     */
    public record Position(int turn, RollingStep step, int attempt, long sinceMs, boolean ownsMaintenance) {}

    /** Throws an {@link IllegalArgumentException} if the id is malformed or the position is not in the plan. */
    public RollingState {
        if (!id.matches("[0-9a-f]{16}")
                || position.turn < 0
                || position.turn >= plan.nodes().size()
                || !plan.steps().contains(position.step)) {
            throw new IllegalArgumentException("the id or the position is invalid");
        }
    }

    public static RollingState begin(long id, RollingPlan plan, RollingDetails details, long nowMs) {
        return new RollingState(
                HexFormat.of().toHexDigits(id),
                0,
                plan,
                new Position(0, RollingStep.CHECK, 0, nowMs, false),
                Status.RUNNING,
                "",
                "",
                details);
    }

    /** Parses the state file alone, which gives the details {@link RollingDetails#NONE}. */
    public static Optional<RollingState> parse(String text) throws OperationException {
        return parse(text, "");
    }

    /**
     * Parses both files, and throws if one is damaged or has another format. An empty state means no operation. The details of another
     * operation are ignored.
     */
    public static Optional<RollingState> parse(String text, String detailsText) throws OperationException {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        try {
            JsonNode json = JSON.readTree(text);
            if (json.path("format").asInt() != FORMAT) {
                throw unreadable("has a format that this release does not know");
            }
            JsonNode details = JSON.readTree(detailsText);
            ObjectNode own = details.path("id").equals(json.get("id"))
                    ? (ObjectNode) details
                    : JSON.valueToTree(RollingDetails.NONE);
            own.putIfAbsent("left_away", JSON.createObjectNode());
            ((ObjectNode) json).set("details", own);
            return Optional.of(JSON.treeToValue(json, RollingState.class));
        } catch (JsonProcessingException e) {
            throw unreadable("is damaged (" + e.getOriginalMessage() + ')');
        }
    }

    private static OperationException unreadable(String problem) {
        return new OperationException(RollingFile.PATH + " " + problem + "; 'quorate rolling abort' removes it");
    }

    String format(long newRevision) {
        return JSON.<ObjectNode>valueToTree(this)
                        .put("format", FORMAT)
                        .put("revision", newRevision)
                        .without("details") + "\n";
    }

    String formatDetails() {
        return JSON.<ObjectNode>valueToTree(details).put("id", id) + "\n";
    }

    public String node() {
        return plan.nodes().get(position.turn);
    }

    public RollingStep step() {
        return position.step;
    }

    /** Returns a sentence such as "a rolling reboot is paused at node 'b'". */
    public String summary() {
        return "a rolling " + plan.action() + " is " + status.word() + " at node '" + node() + "'";
    }

    public RollingState with(Status newStatus, String newReason) {
        return with(newStatus, newReason, "");
    }

    public RollingState with(Status newStatus, String newReason, String newOutput) {
        return new RollingState(id, revision, plan, position, newStatus, newReason, newOutput, details);
    }

    public RollingState with(RollingDetails newDetails) {
        return new RollingState(id, revision, plan, position, status, reason, output, newDetails);
    }

    public RollingState with(RollingDetails.Turn turn) {
        return with(details.with(turn));
    }

    public RollingState owningMaintenance(boolean owns) {
        Position next = new Position(position.turn, position.step, position.attempt, position.sinceMs, owns);
        return new RollingState(id, revision, plan, next, status, reason, output, details);
    }

    /** Returns the node that this operation has left in HA maintenance when it was aborted. */
    public Optional<String> leftInMaintenance() {
        return status == Status.ABORTED && position.ownsMaintenance ? Optional.of(node()) : Optional.empty();
    }

    /** Returns whether the operation is paused while it waits for guests outside HA to run again. */
    public boolean awaitsGuests() {
        return status == Status.PAUSED
                && step() == RollingStep.RETURN
                && !details.turn().guests().isEmpty();
    }

    /** Returns the state in which this step goes on with a new timeout, and repeats a job that has not succeeded. */
    public RollingState resumed(long nowMs) {
        int attempt = position.attempt + (status == Status.PAUSED ? 0 : 1);
        return runningAt(new Position(position.turn, position.step, attempt, nowMs, position.ownsMaintenance));
    }

    /** Returns the state after this step. */
    public RollingState advanced(long nowMs) {
        if (step() != RollingStep.RETURN) {
            RollingStep next = plan.steps().get(plan.steps().indexOf(step()) + 1);
            return runningAt(new Position(position.turn, next, 0, nowMs, position.ownsMaintenance));
        }
        return position.turn + 1 < plan.nodes().size()
                ? runningAt(new Position(position.turn + 1, RollingStep.CHECK, 0, nowMs, false))
                : runningAt(new Position(position.turn, step(), 0, nowMs, false))
                        .with(Status.DONE, "");
    }

    private RollingState runningAt(Position next) {
        return new RollingState(id, revision, plan, next, Status.RUNNING, "", "", details);
    }
}

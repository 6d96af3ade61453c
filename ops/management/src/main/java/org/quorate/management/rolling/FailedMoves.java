package org.quorate.management.rolling;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.quorate.ha.ServiceIds;
import org.quorate.management.OperationException;
import org.quorate.management.ha.HaDrain;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.peer.PeerApiClient;

/** Finds the moves of HA services that have failed, and their causes. It works with Proxmox's HA manager too, which reports no cause. */
public record FailedMoves(ManagedHost host) {
    /** The route on which a node reports its failed migrations to the others. */
    public static final String PATH = NodeActivity.PATH + "/migrations";

    /**
     * Returns the answer of the route: the causes by service id.
     *
     * @param seconds how far to look back; unlike a time, this does not depend on the clocks of two nodes
     */
    public JsonNode answer(long seconds) throws IOException {
        return ApiJson.MAPPER.valueToTree(new NodeTasks(host.files())
                .failures(NodeTasks.MIGRATIONS, host.time().millis() / 1000 - seconds));
    }

    /**
     * Returns a sentence for each service that has failed to move since this time, in ms since the epoch.
     *
     * @param isSource selects the nodes that the services were to leave
     */
    List<String> since(long sinceMs, HaDrain ha, Predicate<String> isSource) throws IOException {
        Map<String, String> sources = new TreeMap<>(ha.failedMoves());
        // An LRM reports a failure only for a round or two, but the master's record and a task's log stay.
        Map<String, String> recorded = ha.recordedFailures(sinceMs);
        recorded.keySet().forEach(sid -> sources.put(sid, ha.nodeOf(sid)));
        long seconds = Math.max(0, host.time().millis() / 1000 - sinceMs / 1000);
        JsonNode own = answer(seconds);
        for (String sid : ha.activeOn(host.name())) {
            if (own.has(sid) && ha.nodeOf(sid).equals(host.name())) {
                sources.put(sid, host.name());
            }
        }
        sources.values().removeIf(isSource.negate());
        List<String> sentences = new ArrayList<>();
        for (var move : sources.entrySet()) {
            String sid = move.getKey();
            String source = move.getValue();
            String cause = source.equals(host.name()) ? own.path(sid).asText() : causeOn(source, sid, seconds);
            cause = cause.isEmpty() ? recorded.getOrDefault(sid, "") : cause;
            sentences.add(sid + " has failed to move from node '" + source + "': "
                    + (cause.isEmpty() ? "the journal of that node's HA manager has the cause" : cause));
        }
        return sentences;
    }

    private String causeOn(String source, String sid, long seconds) {
        try {
            return ServiceIds.isHostService(sid)
                    ? ""
                    : new PeerApiClient(host)
                            .ask(
                                    source,
                                    PeerApiClient.QUESTION_SECONDS,
                                    PATH,
                                    Map.of("seconds", Long.toString(seconds)))
                            .path(sid)
                            .asText();
        } catch (IOException e) {
            return "its task log cannot be fetched: " + OperationException.of(e).text();
        }
    }
}

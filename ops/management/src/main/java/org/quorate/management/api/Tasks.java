package org.quorate.management.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.host.Machine;
import org.quorate.management.keys.Tickets;
import org.quorate.management.peer.ApiJson;

/**
 * Runs tasks that continue after their request has been answered. The last 16 are remembered until the service exits.
 */
final class Tasks {
    private static final int KEPT = 16;

    @FunctionalInterface
    interface Work {
        void run(Operator operator) throws IOException;
    }

    private record Started(List<String> lines, CompletableFuture<String> end) {}

    private final Machine machine;
    private final Operator log;
    private final LinkedHashMap<String, Started> tasks = new LinkedHashMap<>();
    private int count;

    Tasks(Machine machine, Operator log) {
        this.machine = machine;
        this.log = log;
    }

    /** Starts a task and returns its UPID. */
    synchronized String start(String type, String id, Work work) throws IOException {
        if (tasks.values().stream().anyMatch(task -> !task.end.isDone())) {
            throw new Refusal("another task is changing the cluster; try again when it has finished");
        }
        String upid = "UPID:%s:%08X:%08X:%08X:%s:%s:%s:"
                .formatted(
                        machine.name(),
                        machine.threads().processId(),
                        ++count,
                        machine.time().instant().getEpochSecond(),
                        type,
                        id,
                        Tickets.ROOT);
        Started task = new Started(new CopyOnWriteArrayList<>(), new CompletableFuture<>());
        tasks.put(upid, task);
        if (tasks.size() > KEPT) {
            tasks.pollFirstEntry();
        }
        Operator operator = line -> {
            task.lines.addAll(line.lines().toList());
            log.tell(line);
        };
        machine.threads().start(type, () -> {
            try {
                work.run(operator);
                operator.tell("TASK OK");
                task.end.complete("OK");
            } catch (IOException | RuntimeException e) {
                operator.tell("TASK ERROR: " + Refusal.of(e).text());
                task.end.complete(Refusal.of(e).getMessage());
            }
        });
        return upid;
    }

    JsonNode status(String upid) throws Refusal {
        CompletableFuture<String> end = find(upid).end;
        ObjectNode json = ApiJson.object().put("upid", upid);
        return end.isDone()
                ? json.put("status", "stopped").put("exitstatus", end.join())
                : json.put("status", "running");
    }

    JsonNode lines(String upid, int start, int limit) throws Refusal {
        ArrayNode json = ApiJson.MAPPER.createArrayNode();
        find(upid).lines.stream()
                .skip(start)
                .limit(limit)
                .forEach(line -> json.addObject().put("n", start + json.size()).put("t", line));
        return json;
    }

    private synchronized Started find(String upid) throws Refusal {
        Started task = tasks.get(upid);
        if (task == null) {
            throw new Refusal("no such task");
        }
        return task;
    }
}

package org.quorate.management.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.keys.LoginTickets;
import org.quorate.management.peer.ApiJson;

/**
 * Runs tasks that continue after their request has been answered. The last 16 are remembered until the service exits.
 */
final class ApiTaskRunner {
    private static final int KEPT = 16;

    @FunctionalInterface
    interface Work {
        void run(OperatorConsole operator) throws IOException;
    }

    private record Task(List<String> lines, CompletableFuture<String> end, ObjectNode description) {}

    private final ManagedHost managedHost;
    private final OperatorConsole log;
    private final LinkedHashMap<String, Task> tasks = new LinkedHashMap<>();
    private int count;

    ApiTaskRunner(ManagedHost managedHost, OperatorConsole log) {
        this.managedHost = managedHost;
        this.log = log;
    }

    /** Starts a task and returns its UPID. */
    synchronized String start(String type, String id, Work work) throws IOException {
        if (tasks.values().stream().anyMatch(task -> !task.end.isDone())) {
            throw new OperationException("another task is changing the cluster; try again when it has finished");
        }
        String upid = "UPID:%s:%08X:%08X:%08X:%s:%s:%s:"
                .formatted(
                        managedHost.name(),
                        managedHost.threads().processId(),
                        ++count,
                        managedHost.time().instant().getEpochSecond(),
                        type,
                        id,
                        LoginTickets.ROOT);
        Task task = new Task(
                new CopyOnWriteArrayList<>(),
                new CompletableFuture<>(),
                ApiJson.object()
                        .put("upid", upid)
                        .put("node", managedHost.name())
                        .put("type", type)
                        .put("id", id)
                        .put("user", LoginTickets.ROOT)
                        .put("starttime", managedHost.time().instant().getEpochSecond()));
        tasks.put(upid, task);
        if (tasks.size() > KEPT) {
            tasks.pollFirstEntry();
        }
        OperatorConsole operator = line -> {
            task.lines.addAll(line.lines().toList());
            log.print(line);
        };
        managedHost.threads().start(type, () -> {
            try {
                work.run(operator);
                managedHost.etcPve().sync();
                operator.print("TASK OK");
                task.end.complete("OK");
            } catch (IOException | RuntimeException e) {
                operator.print("TASK ERROR: " + OperationException.of(e).text());
                task.end.complete(OperationException.of(e).getMessage());
            }
        });
        return upid;
    }

    /** Lists the tasks, newest first. Those that have finished have a status. */
    synchronized List<ObjectNode> list() {
        return tasks.sequencedValues().reversed().stream()
                .map(task -> task.end.isDone()
                        ? task.description.deepCopy().put("status", task.end.join())
                        : task.description.deepCopy())
                .toList();
    }

    JsonNode status(String upid) throws OperationException {
        CompletableFuture<String> end = find(upid).end;
        ObjectNode json = ApiJson.object().put("upid", upid);
        return end.isDone()
                ? json.put("status", "stopped").put("exitstatus", end.join())
                : json.put("status", "running");
    }

    JsonNode lines(String upid, int start, int limit) throws OperationException {
        ArrayNode json = ApiJson.MAPPER.createArrayNode();
        find(upid).lines.stream()
                .skip(start)
                .limit(limit)
                .forEach(line -> json.addObject().put("n", start + json.size()).put("t", line));
        return json;
    }

    private synchronized Task find(String upid) throws OperationException {
        Task task = tasks.get(upid);
        if (task == null) {
            throw new OperationException("no such task");
        }
        return task;
    }
}

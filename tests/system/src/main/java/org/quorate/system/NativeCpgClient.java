package org.quorate.system;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Drives the libcpg C program, or an application with the same line protocol, through its standard input and output.
 */
public final class NativeCpgClient implements CpgClient {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(20);

    private final ClusterNode node;
    private final List<String> command;
    private final ClientProcess process;
    private final Writer commands;
    private final List<JsonNode> events = new ArrayList<>();

    NativeCpgClient(ClusterNode node, List<String> command) {
        this.node = node;
        this.command = command;
        process = ClientProcess.start(new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.appendTo(
                        node.directory().resolve("cpg-client.err").toFile())));
        commands = process.process().outputWriter();
        process.collect(
                line -> add(JSON.readTree(line)),
                failure -> add(JSON.createObjectNode().put("event", "error").put("call", failure.toString())));
        awaitEvent("ready", 0);
    }

    private void add(JsonNode event) {
        synchronized (events) {
            events.add(event);
        }
    }

    private List<JsonNode> events(String name) {
        synchronized (events) {
            return events.stream()
                    .filter(event -> event.path("event").asText().equals(name))
                    .toList();
        }
    }

    private JsonNode awaitEvent(String name, int already) {
        return awaitEvent(name, already, ANSWER_LIMIT);
    }

    private JsonNode awaitEvent(String name, int already, Duration limit) {
        Deadline.in(limit)
                .await(
                        "event " + name + " of the client of " + node,
                        () -> events(name).size() > already || !process.isAlive(),
                        () -> events.toString());
        List<JsonNode> found = events(name);
        if (found.size() <= already) {
            throw new AssertionError("the client of " + node + " has exited: " + events("error"));
        }
        return found.getLast();
    }

    private void write(String line) {
        try {
            commands.write(line + "\n");
            commands.flush();
        } catch (IOException e) {
            throw new UncheckedIOException("the client of " + node + " has exited: " + events("error"), e);
        }
    }

    private JsonNode ask(String line, String answer, Duration limit) {
        int already = events(answer).size();
        write(line);
        return awaitEvent(answer, already, limit);
    }

    @Override
    public ClusterNode node() {
        return node;
    }

    @Override
    public void join(String group) {
        ask("join " + group, "joined", ANSWER_LIMIT);
    }

    @Override
    public void leave() {
        ask("leave", "leaving", ANSWER_LIMIT);
    }

    @Override
    public List<Member> members() {
        List<List<Member>> all = membershipHistory();
        return all.isEmpty() ? List.of() : all.getLast();
    }

    @Override
    public List<List<Member>> membershipHistory() {
        return events("confchg").stream()
                .map(event -> {
                    List<Member> members = new ArrayList<>();
                    event.path("members")
                            .forEach(pair ->
                                    members.add(new Member((int) pair.get(0).asLong(), (int)
                                            pair.get(1).asLong())));
                    return List.copyOf(members);
                })
                .toList();
    }

    private int sendsStarted;

    @Override
    public void send(long count, List<Integer> sizes, double rate) {
        sendsStarted++;
        write("send " + count + " " + sizes.stream().map(String::valueOf).collect(Collectors.joining(",")) + " "
                + rate);
    }

    @Override
    public void flood(long millis, int size) {
        sendsStarted++;
        write("flood " + millis + " " + size);
    }

    @Override
    public boolean sentAll() {
        if (!process.isAlive()) {
            throw new AssertionError("the client of " + node + " has exited: " + events("error"));
        }
        return events("sent").size() >= sendsStarted;
    }

    @Override
    public long sentCount() {
        return lastEvent("sent").map(event -> event.path("count").asLong()).orElse(0L);
    }

    private Optional<JsonNode> lastEvent(String name) {
        List<JsonNode> found = events(name);
        return found.isEmpty() ? Optional.empty() : Optional.of(found.getLast());
    }

    @Override
    public DeliverySummary account() {
        JsonNode report = ask("report", "report", ANSWER_LIMIT);
        String damage = report.path("damage").asText();
        if (!damage.isEmpty()) {
            throw new AssertionError("the client of " + node + " was delivered " + damage);
        }
        return new DeliverySummary(
                report.path("count").asLong(),
                report.path("bytes").asLong(),
                report.path("hash").asText(),
                report.path("first_ns").asLong(),
                report.path("last_ns").asLong());
    }

    /** Makes the client spend this time on each delivered message. */
    public void work(int micros) {
        ask("work " + micros, "work", ANSWER_LIMIT);
    }

    @Override
    public void reset() {
        ask("reset", "reset", ANSWER_LIMIT);
    }

    @Override
    public RoundTrip ping(long count, int size) {
        JsonNode times = ask("ping " + count + " " + size, "ping", Duration.ofSeconds(60));
        return new RoundTrip(
                times.path("count").asLong(),
                times.path("min").asLong(),
                times.path("p50").asLong(),
                times.path("p90").asLong(),
                times.path("p99").asLong(),
                times.path("max").asLong());
    }

    @Override
    public void expect(int size) {
        ask("expect " + size, "expect", ANSWER_LIMIT);
    }

    /** The client's own CPU time per message, in ns. */
    public record Cost(double sendingNanos, double takingNanos) {}

    /**
     * Makes the client alternate between sending a burst and receiving it for the given time, and returns the CPU time
     * of each.
     */
    public Cost cost(long millis, int size) {
        JsonNode cost = ask("cost " + millis + " " + size, "cost", ANSWER_LIMIT.plusMillis(millis));
        double count = cost.path("count").asDouble();
        return new Cost(
                cost.path("sending_ns").asDouble() / count,
                cost.path("taking_ns").asDouble() / count);
    }

    /** Suspends the client with SIGSTOP until {@link #resume}. */
    void pause() {
        signal("STOP");
    }

    void resume() {
        signal("CONT");
    }

    private void signal(String name) {
        ExternalCommand.of("kill", "-" + name, Long.toString(process.process().pid()))
                .output();
    }

    @Override
    public boolean isAlive() {
        return process.isAlive();
    }

    @Override
    public Path trace() {
        return Path.of(command.getLast());
    }

    @Override
    public void close() {
        process.close();
    }
}

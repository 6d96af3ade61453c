package org.quorate.agent.acts;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.Closeable;
import java.io.IOException;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.Words;
import org.quorate.management.Given;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.Signature;
import org.quorate.management.ValueFormat;
import org.quorate.management.host.MachineLock;
import org.quorate.management.keys.Secrets;
import org.quorate.management.linux.LinuxMachine;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.spi.FileAccess;

/**
 * Runs actions in two steps. The first request is answered with a plan and its seal, which is a hash of the plan. A
 * second request with that seal performs the action, provided that the plan is still the same.
 */
public final class Acts {
    /** The path prefix of all actions. The action's name follows it. */
    public static final String PATH = "/quorate/acts/";

    /** The name of the only action that works without /etc/pve. */
    public static final String MAINTENANCE = "maintenance";

    /** The lock that serializes changes on this machine. */
    @FunctionalInterface
    interface Lock {
        Closeable take() throws IOException;
    }

    private final Map<String, Act> acts;
    private final Lock lock;
    private final Operator log;

    public Acts(Supplier<NodeFacts> own, Operator log) {
        this(
                Map.of("expected", new ExpectedVotesAct(), "link", new LinkAct(), MAINTENANCE, new MaintenanceAct(own)),
                Acts::machineLock,
                log);
    }

    Acts(Map<String, Act> acts, Lock lock, Operator log) {
        this.acts = acts;
        this.lock = lock;
        this.log = log;
    }

    private static Closeable machineLock() throws IOException {
        FileAccess.Lock taken = MachineLock.takeIfFree(LinuxMachine.INSTANCE);
        if (taken == null) {
            throw new Refusal(
                    Refusal.Kind.BUSY, "another change is in progress on this machine; try again when it is done");
        }
        return taken::close;
    }

    public SortedSet<String> names() {
        return new TreeSet<>(acts.keySet());
    }

    /** Returns the error for a name that is not among the {@link #names}. */
    public Refusal unknown() {
        return new Refusal(
                Refusal.Kind.UNKNOWN_REQUEST, "there is no such action; the actions are " + Words.all(names()));
    }

    /** Returns each request, such as {@code POST /quorate/acts/link}, with its parameters. */
    public Map<String, Signature> requests() {
        Map<String, Signature> requests = new TreeMap<>();
        acts.forEach((name, act) -> requests.put("POST " + PATH + name, signature(act)));
        return requests;
    }

    private static Signature signature(Act act) {
        return act.parameters().optional("seal", ValueFormat.TEXT).flag("yes");
    }

    /**
     * Handles a request for an action.
     *
     * @param who the user and the source address, for the log
     */
    public JsonNode answer(String who, String name, Map<String, String> parameters) throws IOException {
        Act act = acts.get(name);
        if (act == null) {
            throw unknown();
        }
        Given given = signature(act).check(parameters);
        if (!given.has("seal")) {
            Plan plan = act.plan(given);
            return json(plan).put("seal", seal(plan));
        }
        try (Closeable _ = lock.take()) {
            Plan plan = act.plan(given);
            if (!seal(plan).equals(given.text("seal"))) {
                throw new Refusal(
                        Refusal.Kind.BUSY,
                        "the cluster has changed since the plan was shown, so nothing was done; review the new plan");
            }
            if (!plan.question().isEmpty() && !given.isOn("yes")) {
                throw new Refusal(
                        Refusal.Kind.PARAMETER,
                        "nothing was done, because the plan's question was not answered with yes");
            }
            return run(who, act, given, plan);
        }
    }

    private JsonNode run(String who, Act act, Given given, Plan plan) throws Refusal {
        String title = "action by " + who + ": " + plan.command();
        log.warn(title
                + (plan.question().isEmpty()
                        ? ""
                        : "; confirmed: " + Words.printable(plan.question().replace('\n', ' '))));
        ObjectNode answer = ApiJson.object();
        ArrayNode lines = answer.putArray("lines");
        try {
            act.run(given, new Operator() {
                @Override
                public void tell(String line) {
                    lines.add(line);
                    log.tell(line);
                }

                // Confirm only the question that the operator has seen.
                @Override
                public boolean confirms(String question) {
                    return !plan.question().isEmpty()
                            && question.startsWith(plan.question().replaceFirst("\\?$", ""));
                }
            });
        } catch (IOException | RuntimeException e) {
            Refusal refusal = Refusal.of(e);
            log.warn(title + " has failed: " + refusal.text());
            throw refusal;
        }
        log.tell(title + " is done");
        return answer;
    }

    private static ObjectNode json(Plan plan) {
        ObjectNode json = ApiJson.object().put("command", plan.command());
        plan.effects().forEach(json.putArray("effects")::add);
        return json.put("undo", plan.undo()).put("question", plan.question());
    }

    private static String seal(Plan plan) {
        return Secrets.sha256(json(plan).toString().getBytes(UTF_8));
    }
}

package org.quorate.management.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.host.ProductVersion;
import org.quorate.management.Given;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.Signature;
import org.quorate.management.ValueFormat;
import org.quorate.management.change.Creation;
import org.quorate.management.change.EveryNode;
import org.quorate.management.change.Removal;
import org.quorate.management.conf.NodeAddition;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.Machine;
import org.quorate.management.join.CatchUp;
import org.quorate.management.join.InboundProbe;
import org.quorate.management.join.Joining;
import org.quorate.management.join.Reception;
import org.quorate.management.keys.Invitation;
import org.quorate.management.keys.StagedAuthkey;
import org.quorate.management.keys.Tickets;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.peer.Fellows;

/**
 * The management requests that a node answers over HTTPS or ssh (spec 70 §5). The paths below {@code /quorate} are
 * Quorate's extensions.
 */
public final class ClusterApi {
    /** The user name of a request that carries no ticket. */
    public static final String NOBODY = "";

    /** Who may make a request. Root may make every request. */
    private enum Audience {
        ROOT,
        INVITED,
        /** No login is needed, because the request authenticates itself. */
        ANYBODY
    }

    @FunctionalInterface
    private interface Reply {
        @Nullable
        Object to(Given given, String user) throws IOException;
    }

    private record Route(String method, PathTemplate path, Audience audience, Signature signature, Reply reply) {}

    private final Machine machine;
    private final EtcPve etcPve;
    private final Map<String, Route> routes = new TreeMap<>();
    private final Map<String, Signature> requests = new TreeMap<>();
    private final ClusterViews views;

    public ClusterApi(Machine machine, Operator log) {
        this.machine = machine;
        this.views = new ClusterViews(machine);
        this.etcPve = machine.etcPve();
        addViews();
        addChanges(log);
        addOwn(new Reception(machine, log));
    }

    private void addViews() {
        String version = ProductVersion.current();
        view(
                "/version",
                (_, _) -> Map.of(
                        "version",
                        version,
                        "release",
                        version.replaceFirst("^(\\d+\\.\\d+).*", "$1"),
                        "repoid",
                        "quorate"));
        view("/cluster/status", (_, _) -> views.status());
        route(
                "GET /cluster/resources",
                Audience.ROOT,
                Signature.NONE.optional("type", ValueFormat.oneOf(ClusterResources.TYPES)),
                (given, _) -> views.resources().list(given.text("type")));
        route(
                "GET /cluster/log",
                Audience.ROOT,
                Signature.NONE.optional("max", ValueFormat.atLeast(1)),
                (given, _) -> views.log(given.number("max", Integer.MAX_VALUE)));
        view("/nodes", (_, _) -> views.resources().list("node"));
        view(
                "/cluster/config",
                (_, _) -> Stream.of("nodes", "totem", "join", "qdevice", "apiversion")
                        .map(name -> Map.of("name", name))
                        .toList());
        view("/cluster/config/nodes", (_, _) -> ClusterViews.nodes(etcPve.conf()));
        view("/cluster/config/totem", (_, _) -> ClusterViews.totem(etcPve.conf()));
        view("/cluster/config/qdevice", (_, _) -> views.quorumDevice());
        route("GET /cluster/config/apiversion", Audience.INVITED, Signature.NONE, (_, _) -> 1);
        route(
                "GET /cluster/config/join",
                Audience.ROOT,
                Signature.NONE.optional("node", ValueFormat.NODE),
                (given, _) -> views.joinInformation(given.has("node") ? given.text("node") : machine.name()));
    }

    private void addChanges(Operator log) {
        Tasks tasks = new Tasks(machine, log);
        route("POST /cluster/config", Audience.ROOT, Creation.PARAMETERS, (given, _) -> {
            new Creation(machine).requireNoCluster();
            return tasks.start(
                    "clustercreate", given.text("clustername"), operator -> new Creation(machine).run(given, operator));
        });
        Signature join = Signature.ofNode(0)
                .flag("force")
                .required("hostname", ValueFormat.ADDRESS)
                .required("password", ValueFormat.TEXT.upTo(128))
                .required("fingerprint", ValueFormat.FINGERPRINT);
        route(
                "POST /cluster/config/join",
                Audience.ROOT,
                join,
                (given, _) ->
                        tasks.start("clusterjoin", "", operator -> new Joining(machine, given, false, operator).run()));
        route(
                "POST /cluster/config/nodes/{node}",
                Audience.ROOT,
                NodeAddition.PARAMETERS,
                (given, _) -> new Reception(machine, log).addNode(given));
        Signature node = Signature.NONE.required("node", ValueFormat.NODE);
        route("DELETE /cluster/config/nodes/{node}", Audience.ROOT, node, (given, _) -> {
            new Removal(machine).run(given.text("node"), log);
            return null;
        });
        Signature task = node.required("upid", ValueFormat.TEXT)
                .optional("start", ValueFormat.atLeast(0))
                .optional("limit", ValueFormat.atLeast(0));
        route(
                "GET /nodes/{node}/tasks/{upid}/status",
                Audience.ROOT,
                task,
                (given, _) -> tasks.status(given.text("upid")));
        route(
                "GET /nodes/{node}/tasks/{upid}/log",
                Audience.ROOT,
                task,
                (given, _) -> tasks.lines(
                        given.text("upid"), given.number("start", 0), given.number("limit", Integer.MAX_VALUE)));
    }

    private void addOwn(Reception reception) {
        view(EveryNode.PATH, (_, _) -> new EveryNode(machine).answer());
        route("POST " + StagedAuthkey.STAGE_PATH, Audience.ROOT, StagedAuthkey.STAGE_PARAMETERS, (given, _) -> {
            new StagedAuthkey(machine).stage(given);
            return null;
        });
        route("POST " + StagedAuthkey.INSTALL_PATH, Audience.ROOT, StagedAuthkey.INSTALL_PARAMETERS, (given, _) -> {
            new StagedAuthkey(machine).install(given);
            return null;
        });
        route(
                "POST " + CatchUp.PATH,
                Audience.ANYBODY,
                CatchUp.PARAMETERS,
                (given, _) -> new CatchUp(machine).answer(given));
        route("POST /quorate/join/check", Audience.INVITED, Reception.PARAMETERS, (given, _) -> reception.check(given));
        route(
                "POST /quorate/join/probe",
                Audience.INVITED,
                InboundProbe.PARAMETERS,
                (given, _) -> given.text("member").equals(machine.name())
                        ? new InboundProbe(machine).send(given)
                        : new Fellows(machine)
                                .call(
                                        etcPve.conf().requiredNode(given.text("member")),
                                        Fellows.QUESTION_SECONDS,
                                        "POST",
                                        "/quorate/send",
                                        given.matching(".*")));
        route(
                "POST /quorate/send",
                Audience.ROOT,
                InboundProbe.PARAMETERS,
                (given, _) -> new InboundProbe(machine).send(given));
        route("POST /quorate/join", Audience.INVITED, Reception.PARAMETERS, reception::admit);
        route(
                "DELETE /quorate/join/{attempt}",
                Audience.INVITED,
                Signature.NONE.required("attempt", ValueFormat.NODE),
                (given, _) -> {
                    reception.withdraw(given.text("attempt"));
                    return null;
                });
    }

    private void view(String path, Reply reply) {
        route("GET " + path, Audience.ROOT, Signature.NONE, reply);
    }

    private void route(String request, Audience audience, Signature signature, Reply reply) {
        requests.put(request, signature);
        String[] parts = request.split(" ");
        routes.put(request, new Route(parts[0], PathTemplate.withOptionalSlash(parts[1]), audience, signature, reply));
    }

    /** Returns all requests, such as {@code GET /nodes/{node}/tasks/{upid}/log}, each with its parameters. */
    public Map<String, Signature> requests() {
        return Collections.unmodifiableMap(requests);
    }

    /**
     * Returns the data of the answer to a request that came by ssh. The agent's router matches the same paths itself.
     *
     * @param user the user that the caller has authenticated
     */
    public JsonNode answer(String user, String method, String path, Map<String, String> parameters) throws IOException {
        for (Route route : routes.values()) {
            Optional<Map<String, String>> segments = route.path.match(path);
            if (route.method.equals(method) && segments.isPresent()) {
                Map<String, String> all = new HashMap<>(parameters);
                all.putAll(segments.get());
                return invoke(user, route, all);
            }
        }
        throw unknown(user, method, path);
    }

    /**
     * Returns the data of the answer to one of the {@link #requests}.
     *
     * @param parameters the request parameters, including the named segments of the path
     */
    public JsonNode invoke(String user, String request, Map<String, String> parameters) throws IOException {
        return invoke(user, Objects.requireNonNull(routes.get(request), request), parameters);
    }

    private JsonNode invoke(String user, Route route, Map<String, String> parameters) throws IOException {
        admit(user, route.audience);
        return ApiJson.MAPPER.valueToTree(route.reply.to(route.signature.check(parameters), user));
    }

    /**
     * Returns the error for a request that does not exist.
     *
     * @throws Refusal if the user has no valid login
     */
    public Refusal unknown(String user, String method, String path) throws IOException {
        admit(user, Audience.INVITED);
        return new Refusal(Refusal.Kind.UNKNOWN_REQUEST, "Method '" + method + ' ' + path + "' not implemented");
    }

    private void admit(String user, Audience audience) throws IOException {
        if (audience == Audience.ANYBODY || user.equals(Tickets.ROOT)) {
            return;
        }
        if (!Invitation.isOpen(machine, user)) {
            throw new Refusal(Refusal.Kind.NOT_LOGGED_IN, "No ticket");
        }
        if (audience == Audience.ROOT) {
            throw new Refusal(Refusal.Kind.FORBIDDEN, "Permission check failed (user != root@pam)");
        }
    }
}

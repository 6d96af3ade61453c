package org.quorate.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.agent.acts.DashboardActionHandler;
import org.quorate.agent.dashboard.DashboardHandler;
import org.quorate.agent.http.Router;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.host.ApiClient;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.keys.JoinToken;
import org.quorate.management.keys.LoginTickets;
import org.quorate.management.linux.LinuxManagedHost;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.spi.FileAccess;
import org.quorate.management.spi.HostClock;

/**
 * Pins who may make which request, and the statuses, headers and error texts of port 8006. After an intended change, run this test with
 * {@code -Dquorate.transcripts=write} and read the difference in {@code src/test/resources/routes}.
 */
class RouteTablesTest {
    private static final String API = ApiClient.PREFIX;
    private static final String STRANGER = "192.0.2.9";
    private static final String INVITED = JoinToken.userOf("token");

    private enum Caller {
        ANONYMOUS,
        FORGED,
        NO_CSRF,
        EXPIRED_INVITATION,
        INVITED,
        ROOT
    }

    private final List<String> lines = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private final Path root;
    private final Path mountSign;
    private final Path loginDemand;
    private final TicketSigningKey key;
    private final Router server;

    RouteTablesTest(@TempDir Path root) throws Exception {
        this.root = root;
        Path invitations = Files.createDirectories(below(JoinToken.DIRECTORY));
        Files.writeString(invitations.resolve(INVITED.split("@")[0]), "99999999999");
        mountSign = Files.createSymbolicLink(root.resolve("etc/pve/local"), Path.of("nodes/n1"));
        loginDemand = root.resolve("needs-login");
        key = new TicketSigningKey(Files.writeString(root.resolve("key"), "secret"));
        NodeAddresses nodes = new NodeAddresses(
                Files.writeString(root.resolve("conf"), "nodelist {\n node {\n  ring0_addr: 192.0.2.1\n }\n}\n"));
        nodes.update();
        RequestAuthenticator authenticator = new RequestAuthenticator(key, nodes, loginDemand);
        NodeFacts facts = NodeFacts.unknown("n1", 0, "not asked");
        DashboardHandler dashboard = new DashboardHandler(
                _ -> {
                    throw new AssertionError("no request here opens the stream");
                },
                authenticator::mayLook,
                true);
        ApiRoutes api = new ApiRoutes(
                machine(),
                log::add,
                key,
                authenticator,
                () -> ApiJson.object().put("some", "facts"),
                new DashboardActionHandler(() -> facts, log::add));
        server = RouteTables.withApi(api, dashboard, () -> facts);
    }

    private Path below(Path absolute) {
        return root.resolve(absolute.toString().substring(1));
    }

    /** The machine has a clock and the files below {@link #root}. Any other use of it fails the test. */
    private ManagedHost machine() throws ReflectiveOperationException {
        InvocationHandler files = (_, method, arguments) -> {
            try {
                return method.invoke(
                        LinuxManagedHost.INSTANCE.files(),
                        Arrays.stream(arguments)
                                .map(argument -> argument instanceof Path path ? below(path) : argument)
                                .toArray());
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        InvocationHandler absent = (_, method, _) -> {
            throw new AssertionError("a request has called " + method);
        };
        Class<?>[] types = Stream.of(ManagedHost.class.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        return ManagedHost.class
                .getConstructor(types)
                .newInstance(Stream.of(types)
                        .map(type -> type == HostClock.class
                                ? LinuxManagedHost.INSTANCE.time()
                                : Proxy.newProxyInstance(
                                        type.getClassLoader(),
                                        new Class<?>[] {type},
                                        type == FileAccess.class ? files : absent))
                        .toArray());
    }

    private FakeExchange send(Caller caller, FakeExchange exchange) throws IOException {
        LoginTickets tickets = key.tickets();
        String ticket = switch (caller) {
            case ANONYMOUS -> "";
            case FORGED -> tickets.issue(INVITED).replace(INVITED, LoginTickets.ROOT);
            case EXPIRED_INVITATION -> tickets.issue(JoinToken.userOf("gone"));
            case INVITED -> tickets.issue(INVITED);
            case NO_CSRF, ROOT -> tickets.issue(LoginTickets.ROOT);
        };
        if (caller != Caller.ANONYMOUS) {
            exchange.getRequestHeaders().set("Cookie", ApiClient.COOKIE + '=' + ticket);
        }
        if (caller != Caller.ANONYMOUS && caller != Caller.NO_CSRF) {
            exchange.getRequestHeaders().set(ApiClient.CSRF_HEADER, tickets.csrfToken(ticket));
        }
        server.handle(exchange);
        assertThat(exchange.isComplete())
                .as("%s is complete", exchange.getRequestURI())
                .isTrue();
        return exchange;
    }

    private FakeExchange send(Caller caller, String request) throws IOException {
        return send(caller, new FakeExchange(request, "", STRANGER));
    }

    /** Adds the status, the headers, and the body unless it is a file or a scrape. */
    private void record(String title, FakeExchange exchange) {
        lines.add(title + " -> " + exchange.getResponseCode());
        new TreeMap<>(exchange.getResponseHeaders()).forEach((name, values) -> lines.add("  " + name + ": " + values));
        String body = exchange.responseText();
        boolean isDocument = exchange.getResponseCode() == 200 && !body.isEmpty() && !body.startsWith("{\"data\"");
        lines.add("  = " + (isDocument ? "(a document)" : body.isEmpty() ? "(no body)" : body.strip()));
    }

    private void record(Caller caller, String... requests) throws IOException {
        for (String request : requests) {
            record(caller + " " + request, send(caller, request));
        }
    }

    private void assertTranscript(String name) throws IOException {
        Path file = Path.of("src/test/resources/routes", name);
        if ("write".equals(System.getProperty("quorate.transcripts"))) {
            Files.write(file, lines);
        }
        assertThat(lines).containsExactlyElementsOf(Files.readAllLines(file));
    }

    @Test
    void theDescriptionHasEveryRouteButTheFilesOfTheDashboard() throws IOException {
        List<String> described = new ArrayList<>();
        ApiJson.MAPPER
                .readTree(send(Caller.ANONYMOUS, "GET /openapi.json").responseText())
                .path("paths")
                .forEachEntry((path, methods) -> methods.forEachEntry(
                        (method, _) -> described.add(method.toUpperCase(Locale.ROOT) + ' ' + path)));
        assertThat(server.requests())
                .doesNotHaveDuplicates()
                .contains("GET /", "GET /dashboard.js", "HEAD /metrics")
                .filteredOn(request -> !request.matches("HEAD .*|GET /(\\w+\\.(html|css|svg|js))?"))
                .containsExactlyInAnyOrderElementsOf(described);
    }

    /** Returns the requests of the API, with {@code x} for each named segment. */
    private List<String> apiRequests() {
        // A failed login takes 3 s and needs PAM, so the tests on machines try that.
        return server.requests().stream()
                .filter(request -> request.contains(API) && !request.endsWith("/access/ticket"))
                .map(request -> request.replaceAll("\\{\\w+}", "x"))
                .sorted()
                .toList();
    }

    /** Each request has an undefined parameter, so 400 means that the caller was admitted, and nothing is carried out. */
    @Test
    void whoMayMakeWhichRequest() throws IOException {
        List<String> requests = new ArrayList<>(apiRequests());
        Stream.of(
                        "GET /",
                        "GET /version/",
                        "GET /version//",
                        "HEAD /version",
                        "PUT /version",
                        "GET /access/ticket",
                        "POST /access/ticket/",
                        "GET /quorate/facts/",
                        "POST /quorate/facts",
                        "GET /quorate/acts/link",
                        "POST /quorate/acts",
                        "POST /quorate/acts/",
                        "POST /quorate/acts/link/",
                        "POST /quorate/acts/maintenance/",
                        "POST /quorate/acts/a%0Ab",
                        "DELETE /cluster/config/nodes/",
                        "DELETE /cluster/config/nodes/a%2Fb",
                        "DELETE /cluster/config/nodes/x/",
                        "GET /a%0Ab")
                .forEach(request -> requests.add(request.replace(" ", ' ' + API)));
        for (String state : List.of("/etc/pve is mounted", "/etc/pve is not mounted, and looking needs a login")) {
            lines.add("# " + state + "; the columns are " + List.of(Caller.values()));
            for (String request : requests) {
                StringBuilder line = new StringBuilder();
                for (Caller caller : Caller.values()) {
                    line.append(send(caller, request + "?undefined=1").getResponseCode())
                            .append(' ');
                }
                lines.add(line + request);
            }
            Files.deleteIfExists(mountSign);
            Files.writeString(loginDemand, "");
        }
        assertTranscript("permissions.txt");
    }

    @Test
    void responsesOfTheApi() throws IOException {
        record(
                Caller.ANONYMOUS,
                "GET " + API + "/version",
                "GET " + API + "/none",
                "POST " + API + "/quorate/acts/link");
        record(Caller.FORGED, "GET " + API + "/version");
        record(Caller.NO_CSRF, "POST " + API + "/cluster/config");
        record(Caller.INVITED, "GET " + API + "/version", "GET " + API + "/cluster/config/apiversion/?_dc=1");
        record(
                Caller.ROOT,
                "GET " + API + "/none",
                "HEAD " + API + "/version",
                "POST " + API + "/quorate/acts/none",
                "POST " + API + "/quorate/acts/maintenance?verb=none",
                "DELETE " + API + "/cluster/config/nodes/-?node=valid",
                "DELETE " + API + "/cluster/config/nodes/valid?node=-&undefined=1");
        for (String body : List.of("%zz", "x".repeat((256 << 10) + 1))) {
            FakeExchange exchange = new FakeExchange("POST " + API + "/none", body, STRANGER);
            record("a form of " + body.length() + " bytes", send(Caller.FORGED, exchange));
        }
        for (String body : List.of("[]", "{\"undefined\":1}")) {
            FakeExchange exchange = new FakeExchange("POST " + API + "/cluster/config", body, STRANGER);
            exchange.getRequestHeaders().set("Content-Type", "application/json");
            record("the JSON " + body, send(Caller.ROOT, exchange));
        }
        Files.writeString(loginDemand, "");
        for (String from : List.of("127.0.0.1", "192.0.2.1", STRANGER)) {
            record(
                    "facts from " + from,
                    send(Caller.ANONYMOUS, new FakeExchange("GET " + API + "/quorate/facts", "", from)));
        }
        assertTranscript("api.txt");
    }

    @Test
    void responsesOfThePages() throws IOException {
        for (String path : List.of("/", "/metrics", "/openapi.json", "/none")) {
            record(Caller.ANONYMOUS, "GET " + path, "HEAD " + path, "POST " + path);
        }
        record(
                Caller.ANONYMOUS,
                "GET /index.html",
                "GET /dashboard.css",
                "GET /icon.svg",
                "GET /dom.js",
                "GET /domXjs",
                "GET /metrics/",
                "GET /a%0Ab",
                "GET " + API,
                "HEAD /events",
                "POST /events");
        Files.writeString(loginDemand, "");
        record(Caller.ANONYMOUS, "GET /events", "HEAD /metrics", "HEAD /");
        record(Caller.INVITED, "HEAD /events");
        record(Caller.ROOT, "HEAD /events");
        assertTranscript("pages.txt");
    }

    @Test
    void aLoginIsRenewedWithoutAMountAndDespiteAnInvalidCookie() throws IOException {
        Files.delete(mountSign);
        String form = "username=root@pam&password=" + key.tickets().issue(LoginTickets.ROOT);
        FakeExchange login = send(Caller.FORGED, new FakeExchange("POST " + API + "/access/ticket", form, STRANGER));
        String ticket =
                ApiJson.MAPPER.readTree(login.responseText()).at("/data/ticket").asText();
        assertThat(key.tickets().user(ticket)).contains(LoginTickets.ROOT);
        assertThat(log).containsExactly("successful auth for user 'root@pam' from " + STRANGER);
    }
}

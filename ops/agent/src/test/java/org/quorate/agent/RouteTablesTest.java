package org.quorate.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.agent.http.Router;
import org.quorate.host.ApiClient;
import org.quorate.host.ApiSettings;
import org.quorate.management.keys.JoinToken;
import org.quorate.management.keys.LoginTickets;
import org.quorate.management.peer.ApiJson;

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
        ROOT,
        TOKEN,
        USER_WITHOUT_ROLE,
        HA_TOKEN
    }

    private final List<String> lines = new ArrayList<>();
    private final FakeService service;
    private final Path mountSign;
    private final Path loginDemand;
    private final Router server;

    RouteTablesTest(@TempDir Path root) throws Exception {
        service = new FakeService(root);
        service.put(JoinToken.DIRECTORY + "/" + INVITED.split("@")[0], "99999999999");
        service.put("/etc/pve/user.cfg", """
                user:ann@pve:1:0::::::
                token:root@pam!watch:0:0::
                token:root@pam!ha:0:1::
                role:QuorateHA:Sys.Console:
                acl:1:/:root@pam!ha:PVEAuditor,QuorateHA:
                """);
        service.put("/etc/pve/priv/token.cfg", "root@pam!watch 1234\nroot@pam!ha 5678\n");
        service.put(ApiSettings.FILE.toString(), "");
        mountSign = root.resolve("etc/pve/local");
        loginDemand = root.resolve("etc/quorate/dashboard-needs-login");
        server = service.router;
    }

    private FakeExchange send(Caller caller, FakeExchange exchange) throws IOException {
        LoginTickets tickets = service.tickets();
        String ticket = switch (caller) {
            case ANONYMOUS, TOKEN, HA_TOKEN -> "";
            case FORGED -> tickets.issue(INVITED, service.instant()).replace(INVITED, LoginTickets.ROOT);
            case EXPIRED_INVITATION -> tickets.issue(JoinToken.userOf("gone"), service.instant());
            case INVITED -> tickets.issue(INVITED, service.instant());
            case USER_WITHOUT_ROLE -> tickets.issue("ann@pve", service.instant());
            case NO_CSRF, ROOT -> tickets.issue(LoginTickets.ROOT, service.instant());
        };
        if (caller == Caller.TOKEN) {
            exchange.with("Authorization", "PVEAPIToken=root@pam!watch=1234");
        } else if (caller == Caller.HA_TOKEN) {
            exchange.with("Authorization", "PVEAPIToken=root@pam!ha=5678");
        }
        if (!ticket.isEmpty()) {
            exchange.with("Cookie", ApiClient.COOKIE + '=' + ticket);
        }
        if (!ticket.isEmpty() && caller != Caller.NO_CSRF) {
            exchange.with(ApiClient.CSRF_HEADER, tickets.csrfToken(ticket));
        }
        return service.send(exchange);
    }

    private FakeExchange send(Caller caller, String request) throws IOException {
        return send(caller, new FakeExchange(request, "", STRANGER));
    }

    /** Adds the status, the headers, and the body unless it is a file or a scrape. */
    private void record(String title, FakeExchange exchange) {
        lines.add(title + " -> " + (exchange.status() + " " + exchange.reason()).strip());
        exchange.responseHeaders.forEach((name, values) -> lines.add("  " + name + ": " + values));
        String body = exchange.responseText();
        boolean isDocument = exchange.status() == 200
                && !body.isEmpty()
                && (!body.startsWith("{\"data\"") || body.contains("asked_ms"));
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
                    line.append(send(caller, request + "?undefined=1").status()).append(' ');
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
        for (String body : List.of(
                "%zz",
                "x".repeat(8 << 10),
                "x".repeat((8 << 10) + 1),
                "x".repeat((256 << 10) + 1),
                "a&".repeat(99) + 'a',
                "a&".repeat(100) + 'a')) {
            for (Caller caller : List.of(Caller.ANONYMOUS, Caller.ROOT)) {
                record(
                        caller + " with a form of " + body.length() + " bytes",
                        send(caller, FakeService.request("POST /none", body)));
            }
        }
        for (String body : List.of("[]", "{\"undefined\":1}")) {
            FakeExchange exchange = new FakeExchange("POST " + API + "/cluster/config", body, STRANGER);
            exchange.with("Content-Type", "application/json");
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
        service.put(ApiSettings.FILE.toString(), "login: all");
        for (Caller caller : List.of(Caller.ANONYMOUS, Caller.USER_WITHOUT_ROLE, Caller.TOKEN)) {
            record(caller, "HEAD /metrics", "HEAD /openapi.json", "HEAD /events");
        }
        assertTranscript("pages.txt");
    }

    /** pmxcfs restarts while a task creates or joins a cluster, and scripts poll that task for the word "stopped". */
    @Test
    void aStaleNodeWarnsInItsStatusButNotInItsTasks() throws IOException {
        service.staleReason = "pmxcfs runs in local mode";
        assertThat(service.asRoot("GET /cluster/config/apiversion", "").responseText())
                .contains("\"warning\"", service.staleReason);
        assertThat(service.asRoot("GET /cluster/tasks", "").responseText()).isEqualTo("{\"data\":[]}");
    }

    @Test
    void aLoginWorksWithoutAMountAndDespiteAnInvalidCookie() throws IOException {
        Files.delete(mountSign);
        String form = "username=root@pam&password=" + FakeService.PASSWORD;
        FakeExchange login = send(Caller.FORGED, new FakeExchange("POST " + API + "/access/ticket", form, STRANGER));
        String ticket =
                ApiJson.MAPPER.readTree(login.responseText()).at("/data/ticket").asText();
        assertThat(service.tickets().user(ticket)).contains(LoginTickets.ROOT);
        assertThat(service.log).containsExactly("successful auth for user 'root@pam' from " + STRANGER);
    }
}

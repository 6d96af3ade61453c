package org.quorate.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.agent.alerts.linux.AlertService;
import org.quorate.agent.dashboard.DashboardHandler;
import org.quorate.agent.http.Router;
import org.quorate.base.IpAddress;
import org.quorate.base.RandomSource;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.transport.ClusterFactsCollector;
import org.quorate.host.ApiClient;
import org.quorate.host.ApiSettings;
import org.quorate.host.ServiceProblemFile;
import org.quorate.host.StandardPaths;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.keys.LoginTickets;
import org.quorate.management.linux.LinuxManagedHost;
import org.quorate.management.spi.FileAccess;
import org.quorate.management.spi.HostClock;
import org.quorate.management.spi.PmxcfsControl;
import org.quorate.management.x509.KeyPairSource;
import org.quorate.management.x509.Pem;

/** The routes of the service on a machine named n1, whose files are below a directory and whose clock moves only when it sleeps. */
final class FakeService implements HostClock, RootAccount {
    static final String API = ApiClient.PREFIX;
    static final String STRANGER = "192.0.2.9";
    static final String PASSWORD = "secret";

    private static final KeyPair KEY = KeyPairSource.of(new SecureRandom()).generate(KeyPairSource.Type.RSA_2048);

    final List<String> log = new CopyOnWriteArrayList<>();

    /** The number of collections of facts that would have run the HA preflight. */
    final AtomicInteger preflights = new AtomicInteger();

    final Map<String, String> proxmoxVersions = new HashMap<>();
    final ManagedHost host;
    final Router router;

    @Nullable
    String accountObjection;

    String staleReason = "";

    private final Path root;
    private final AtomicLong nanos = new AtomicLong();

    FakeService(Path root, NodeFacts facts) throws IOException, ReflectiveOperationException {
        this.root = root;
        host = machine();
        put("/etc/pve/priv/authkey.key", new String(Pem.of(KEY.getPrivate()), UTF_8));
        put("/etc/pve/pve-www.key", "the secret of CSRF tokens");
        put("/etc/shadow", "root:$y$first:20000:0:99999:7:::\n");
        for (Path directory : List.of(Path.of("/etc/pve/priv/lock"), StandardPaths.PMXCFS_RUN, Path.of("/var/lock"))) {
            Files.createDirectories(below(directory));
        }
        Files.createSymbolicLink(root.resolve("etc/pve/local"), Path.of("nodes/n1"));
        NodeAddresses nodes =
                new NodeAddresses(put("/conf", "nodelist {\n node {\n  name: n2\n  ring0_addr: 192.0.2.1\n }\n}\n"));
        nodes.update();
        ReloadedSettings settings = new ReloadedSettings(below(ApiSettings.FILE), log::add, ServiceProblemFile.none());
        ClusterFactsCollector noStream = _ -> {
            throw new AssertionError("no request here opens the stream");
        };
        router = RouteTables.withApi(
                new RouteTables.Machine(host, this, nodes, settings, log::add, log::add),
                new DashboardHandler.Collectors(noStream, noStream),
                (_, _, _) -> {
                    preflights.incrementAndGet();
                    return facts;
                },
                () -> facts,
                new AlertService(
                        _ -> {
                            throw new AssertionError("there is no target");
                        },
                        log::add));
    }

    FakeService(Path root) throws IOException, ReflectiveOperationException {
        this(root, NodeFacts.unknown("n1", 0, "not asked"));
    }

    Path below(Path absolute) {
        return root.resolve(absolute.toString().substring(1));
    }

    Path put(String file, String text) throws IOException {
        Path path = below(Path.of(file));
        Files.createDirectories(path.getParent());
        return Files.writeString(path, text);
    }

    String text(String file) throws IOException {
        return Files.readString(below(Path.of(file)));
    }

    LoginTickets tickets() throws IOException {
        return LoginTickets.ofCluster(host);
    }

    FakeExchange send(FakeExchange exchange) throws IOException {
        router.handle(exchange);
        return exchange;
    }

    /** Returns a request below the prefix of the API, such as {@code GET /version}, without credentials. */
    static FakeExchange request(String line, String body) {
        return new FakeExchange(line.replaceFirst(" ", ' ' + API), body, STRANGER);
    }

    FakeExchange asRoot(String line, String body) throws IOException {
        String ticket = tickets().issue(LoginTickets.ROOT, instant());
        return send(request(line, body)
                .with("Cookie", ApiClient.COOKIE + '=' + ticket)
                .with(ApiClient.CSRF_HEADER, tickets().csrfToken(ticket)));
    }

    /** Any use of the machine beyond its files, its name, its clock and its cluster log fails the test. */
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
        InvocationHandler others = (_, method, arguments) -> switch (method.getName()) {
            case "shortHostName" -> "n1";
            case "notice", "sync", "syncWhileResponsive" -> null;
            case "awaitedNodes" -> List.of();
            case "resolve" -> List.of(IpAddress.of("192.0.2.7"));
            case "proxmoxVersion" -> proxmoxVersions.getOrDefault(String.valueOf(arguments[0]), "");
            case "freshness" -> new PmxcfsControl.Freshness(staleReason, Map.of());
            default -> throw new AssertionError("a request has called " + method);
        };
        Class<?>[] types = Stream.of(ManagedHost.class.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        Map<Class<?>, Object> given =
                Map.of(HostClock.class, this, RandomSource.class, LinuxManagedHost.INSTANCE.random());
        return ManagedHost.class
                .getConstructor(types)
                .newInstance(Stream.of(types)
                        .map(type -> given.containsKey(type)
                                ? given.get(type)
                                : Proxy.newProxyInstance(
                                        type.getClassLoader(),
                                        new Class<?>[] {type},
                                        type == FileAccess.class ? files : others))
                        .toArray());
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochSecond(1_800_000_000).plusNanos(nanos.get());
    }

    @Override
    public long nanoTime() {
        return nanos.get();
    }

    @Override
    public void pause(Duration time) {
        nanos.addAndGet(Math.max(0, time.toNanos()));
    }

    @Override
    public @Nullable String objectionToPassword(String password, String from) {
        return password.equals(PASSWORD) ? accountObjection : "Authentication failure";
    }

    @Override
    public @Nullable String objectionToUse(String from) {
        return accountObjection;
    }
}

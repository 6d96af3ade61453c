package org.quorate.cli.pvecm;

import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.quorate.host.StandardPaths;
import org.quorate.management.OperationException;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.api.ClusterApi;
import org.quorate.management.change.AuthkeyRotation;
import org.quorate.management.change.CertificateUpdate;
import org.quorate.management.change.ClusterCreation;
import org.quorate.management.change.ClusterLeave;
import org.quorate.management.change.ExpectedVotesOverride;
import org.quorate.management.change.LinkChange;
import org.quorate.management.change.NodeRemoval;
import org.quorate.management.change.NodeRename;
import org.quorate.management.change.OffMarks;
import org.quorate.management.change.QdeviceSetup;
import org.quorate.management.change.Renumbering;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.firewall.FirewallAllowList;
import org.quorate.management.firewall.PacketFilter;
import org.quorate.management.host.Durability;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.LocalOperationLock;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.host.StaleFiles;
import org.quorate.management.join.JoinClient;
import org.quorate.management.join.JoinRecoveryLog;
import org.quorate.management.join.JoinServer;
import org.quorate.management.join.StartupConfigFetcher;
import org.quorate.management.keys.CaRotation;
import org.quorate.management.keys.JoinToken;
import org.quorate.management.keys.LoginTickets;
import org.quorate.management.linux.LinuxManagedHost;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.spi.FileAccess;
import org.quorate.management.spi.PmxcfsControl;

/** Runs a {@code pvecm} command line and returns its exit status (spec 70 §1). */
public final class Pvecm {
    private static final int FAILED = 255;
    private static final int NO_CLUSTER = 2;
    /** The exit status of {@code catchup} on a removed node. Only this status keeps corosync.service from starting. */
    private static final int REMOVED = 3;

    private static final int INVITATION_MINUTES = 30;

    /** Runs one of the compatible tools. */
    @FunctionalInterface
    public interface Tools {
        int run(String... words);
    }

    private final ManagedHost managedHost = LinuxManagedHost.INSTANCE;
    private final Tools tools;
    private TerminalConsole terminal = new TerminalConsole("1".equals(System.getenv("PVECM_CLASSIC")));

    public Pvecm(Tools tools) {
        this.tools = tools;
    }

    /** Returns whether the line is a plain {@code status} or {@code nodes}, which scripts run often. */
    public static boolean isPlainQuery(List<String> line) {
        return line.equals(List.of("status")) || line.equals(List.of("nodes"));
    }

    public int run(List<String> line) {
        return isPlainQuery(line) ? runPlainQuery(line.getFirst()) : parseAndRun(line);
    }

    /** Does without {@link PvecmSubcommand}, whose parameter formats take longer to set up than these commands run. */
    private int runPlainQuery(String word) {
        try {
            requireRoot();
            managedHost.pmxcfs().warnIfStale(terminal::warn);
            requireMount();
            return word.equals("status") ? status(false) : quorumtool("-l");
        } catch (IOException | RuntimeException e) {
            return report(OperationException.of(e));
        }
    }

    private int parseAndRun(List<String> line) {
        PvecmSubcommand verb = PvecmSubcommand.of(line).orElse(null);
        if (line.stream().takeWhile(word -> !word.equals("--")).anyMatch(Set.of("-h", "--help")::contains)) {
            terminal.begin(verb == null ? PvecmHelp.all() : PvecmHelp.of(verb));
            return 0;
        }
        if (verb == null) {
            terminal.warn(PvecmHelp.complaint(line));
            return FAILED;
        }
        try {
            PvecmSubcommand.Call call = verb.read(line, terminal);
            terminal = call.given().isOn("classic") ? new TerminalConsole(true) : terminal;
            prepare(verb);
            return run(verb, call);
        } catch (IOException | RuntimeException e) {
            OperationException exception = OperationException.of(e);
            if (exception.kind() != OperationException.Kind.PARAMETER) {
                return report(exception);
            }
            terminal.warn("400 " + exception.text() + '\n' + PvecmHelp.synopsis(verb));
            return FAILED;
        }
    }

    private int report(OperationException exception) {
        terminal.warn(exception.text());
        return exception.kind() == OperationException.Kind.NO_CLUSTER ? NO_CLUSTER : FAILED;
    }

    private void prepare(PvecmSubcommand verb) throws IOException {
        if (verb == PvecmSubcommand.HELP) {
            return;
        }
        requireRoot();
        if (verb == PvecmSubcommand.STATUS || verb == PvecmSubcommand.NODES || verb == PvecmSubcommand.QDEVICE_STATUS) {
            managedHost.pmxcfs().warnIfStale(terminal::warn);
        }
        if (Set.of(PvecmSubcommand.ADD, PvecmSubcommand.REPLACE, PvecmSubcommand.LEAVE)
                        .contains(verb)
                && Path.of("").toAbsolutePath().startsWith(EtcPve.ROOT)) {
            throw new OperationException("Navigate out of /etc/pve before running 'pvecm " + verb.words()
                    + "', for example by running 'cd'.");
        }
        boolean needsNoMount = verb == PvecmSubcommand.CATCHUP
                || verb == PvecmSubcommand.UPDATECERTS
                || ((verb == PvecmSubcommand.ADD || verb == PvecmSubcommand.REPLACE)
                        && JoinRecoveryLog.isPending(managedHost));
        if (!needsNoMount) {
            requireMount();
        }
    }

    /** A process's directory belongs to its effective user. For geteuid, the JVM would first have to generate code. */
    private static void requireRoot() throws IOException {
        if (!Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0)) {
            throw new OperationException("please run as root");
        }
    }

    private void requireMount() throws IOException {
        if (!managedHost.etcPve().isMounted()) {
            String name = managedHost.name();
            // systemd may be retrying already. A plain start would join an attempt that began before the repair.
            terminal.advise((managedHost.addressOf(name).isPresent()
                            ? ""
                            : "pmxcfs needs the name '" + name
                                    + "' to resolve to an address that other machines can reach.\n"
                                    + managedHost.hostsAdvice(name) + '\n')
                    + "Start it: systemctl enable pve-cluster && systemctl restart pve-cluster");
            managedHost.etcPve().requireMount();
        }
    }

    private int run(PvecmSubcommand verb, PvecmSubcommand.Call call) throws IOException {
        ValidatedParameters validatedParameters = call.given();
        return switch (verb) {
            case HELP -> print(help(call.rest()));
            case APIVER -> print("1");
            case STATUS -> status(validatedParameters.isOn("json"));
            case NODES -> validatedParameters.isOn("json") ? quorumtool("-l", "--json") : quorumtool("-l");
            case MTUNNEL -> MigrationTunnel.run(call, terminal);
            case API -> print(inAscii(api(validatedParameters)));
            case CATCHUP -> catchUp();
            case INVITE -> change(verb, () -> invite(validatedParameters.number("minutes", INVITATION_MINUTES)));
            case EXPECTED ->
                terminal.wantsClassic()
                        ? expectClassically(validatedParameters.text("expected"))
                        : change(
                                verb,
                                () -> new ExpectedVotesOverride(managedHost)
                                        .set(
                                                validatedParameters.number("expected", 0),
                                                validatedParameters.isOn("others-are-off"),
                                                terminal));
            case KEYGEN ->
                change(
                        verb,
                        () -> new ClusterCreation(managedHost)
                                .makeKey(Path.of(validatedParameters.text("filename")), terminal));
            case CREATE -> change(verb, () -> new ClusterCreation(managedHost).run(validatedParameters, terminal));
            case ADD, REPLACE ->
                change(
                        verb,
                        new JoinClient(managedHost, validatedParameters, verb == PvecmSubcommand.REPLACE, terminal)
                                ::run);
            case ADDNODE -> change(verb, () -> new JoinServer(managedHost, terminal).addNode(validatedParameters));
            case DELNODE ->
                change(verb, () -> new NodeRemoval(managedHost).run(validatedParameters.text("node"), terminal));
            case LEAVE ->
                change(verb, () -> new ClusterLeave(managedHost).run(validatedParameters.isOn("yes"), terminal));
            case MARK_OFF -> change(verb, () -> new OffMarks(managedHost).run(validatedParameters, terminal));
            case RENAME ->
                change(verb, () -> new NodeRename(managedHost).run(validatedParameters.text("name"), terminal));
            case ROTATE_AUTHKEY -> change(verb, () -> new AuthkeyRotation(managedHost).run(terminal));
            case CA_ROTATE -> change(verb, () -> new CaRotation(managedHost, CaRotation.Scope.CA_KEY).run(terminal));
            case ROTATE_CA -> change(verb, () -> new CaRotation(managedHost, CaRotation.Scope.ALL_KEYS).run(terminal));
            case UPDATECERTS ->
                change(verb, () -> new CertificateUpdate(managedHost).run(validatedParameters, terminal));
            case ADDRESS_ADD, ADDRESS_CHANGE, ADDRESS_REMOVE -> change(verb, () -> changeLink(verb, call));
            case ADDRESS_RENUMBER -> change(verb, () -> renumber(call.rest()));
            case QDEVICE_SETUP -> change(verb, new QdeviceSetup(managedHost, validatedParameters, terminal)::setUp);
            case QDEVICE_REMOVE -> change(verb, new QdeviceSetup(managedHost, validatedParameters, terminal)::remove);
            case QDEVICE_STATUS -> {
                if (!managedHost.etcPve().requireCluster().hasQuorumDevice()) {
                    throw new OperationException("No QDevice configured!");
                }
                yield tools.run("qdevice-tool", validatedParameters.isOn("verbose") ? "-sv" : "-s");
            }
        };
    }

    @FunctionalInterface
    private interface Step {
        void run() throws IOException;
    }

    /** Runs an operation. Ctrl-C, SIGTERM or a lost terminal interrupts it, and the process exits only after the rollback. */
    private int change(PvecmSubcommand verb, Step step) throws IOException {
        Thread worker = Thread.currentThread();
        Semaphore done = new Semaphore(0);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            if (done.availablePermits() == 0) {
                worker.interrupt();
                done.acquireUninterruptibly();
            }
        }));
        try {
            step.run();
            durabilityOf(verb).ensure(managedHost.pmxcfs(), terminal);
            return 0;
        } catch (IOException e) {
            throw StaleFiles.explain(e, managedHost.pmxcfs());
        } finally {
            done.release();
        }
    }

    private static Durability durabilityOf(PvecmSubcommand change) {
        return switch (change) {
            case KEYGEN, UPDATECERTS, ADDRESS_RENUMBER -> Durability.NONE;
            case ADDNODE, DELNODE, EXPECTED, QDEVICE_REMOVE -> Durability.BEST_EFFORT;
            default -> Durability.REQUIRED;
        };
    }

    private int print(String text) {
        terminal.print(text);
        return 0;
    }

    private static String help(List<String> command) throws OperationException {
        return command.isEmpty()
                ? PvecmHelp.original()
                : PvecmHelp.of(PvecmSubcommand.of(command)
                        .orElseThrow(() -> new OperationException(PvecmHelp.complaint(command))));
    }

    private int status(boolean json) throws IOException {
        EditableCorosyncConf conf = managedHost.etcPve().requireCluster();
        printWarnings(managedHost.pmxcfs());
        if (json) {
            return quorumtool("-s", "--json");
        }
        terminal.print(clusterInformation(conf));
        return tools.run("quorumtool", "-siH");
    }

    /** Warns if this node was removed from the cluster, or waits for a node with newer files. */
    public void printWarnings(PmxcfsControl pmxcfs) throws IOException {
        new StartupConfigFetcher(managedHost).removal().ifPresent(terminal::warn);
        StaleFiles.notice(pmxcfs).ifPresent(terminal::warn);
    }

    /** Returns the first section of {@code pvecm status}. */
    public static String clusterInformation(EditableCorosyncConf conf) {
        return """
                Cluster information
                -------------------
                Name:             %s
                Config Version:   %s
                Transport:        %s
                Secure auth:      %s
                """.formatted(
                        conf.totem("cluster_name", "UNKOWN?"),
                        conf.totem("config_version", "-1"),
                        conf.totem("transport", "knet"),
                        conf.totem("secauth", "off"));
    }

    private int expectClassically(String votes) throws IOException {
        int status = quorumtool("-e", votes);
        if (status == 0) {
            new ExpectedVotesOverride(managedHost).haWarning().ifPresent(terminal::warn);
        }
        StaleFiles.notice(managedHost.pmxcfs()).ifPresent(terminal::warn);
        return status;
    }

    private int quorumtool(String... options) throws IOException {
        EditableCorosyncConf _ = managedHost.etcPve().requireCluster();
        return tools.run(
                Stream.concat(Stream.of("quorumtool"), Stream.of(options)).toArray(String[]::new));
    }

    /** Returns JSON in ASCII, because it may contain the authkey, which must survive any locale. */
    private static String inAscii(JsonNode json) throws IOException {
        return ApiJson.MAPPER
                .writer()
                .with(JsonWriteFeature.ESCAPE_NON_ASCII)
                .writeValueAsString(json)
                .replace("\u007f", "\\u007f");
    }

    private JsonNode api(ValidatedParameters validatedParameters) {
        try {
            Map<String, String> parameters = ApiJson.texts(ApiJson.parse(System.in.readAllBytes()));
            if (!validatedParameters.text("path").startsWith("/quorate/")) {
                throw new OperationException(
                        OperationException.Kind.UNKNOWN_REQUEST, "this command accepts only paths below /quorate");
            }
            return ApiJson.success(new ClusterApi(managedHost, System.err::println)
                            .answer(
                                    LoginTickets.ROOT,
                                    validatedParameters.text("method"),
                                    validatedParameters.text("path"),
                                    parameters))
                    .put("status", HttpURLConnection.HTTP_OK);
        } catch (IOException e) {
            return ApiJson.failure(OperationException.of(e))
                    .put("status", OperationException.of(e).kind().httpStatus());
        }
    }

    private int catchUp() throws IOException {
        new StartupConfigFetcher(managedHost).run(terminal);
        Optional<String> removal = new StartupConfigFetcher(managedHost).removal();
        removal.ifPresent(terminal::warn);
        return removal.isPresent() ? REMOVED : 0;
    }

    /** Prints a join token. Only the token goes to standard output, so that scripts can read it. */
    private void invite(int minutes) throws IOException {
        String token = JoinToken.issue(managedHost, Duration.ofMinutes(minutes)).text();
        terminal.warn(
                "This single-use join token is valid for " + minutes
                        + " minutes. Keep it as secret as root's password.\n"
                        + "On the new node, run 'pvecm add --invite -', or 'pvecm replace --invite -' to replace a dead node, and paste it:");
        terminal.print(token);
    }

    private void changeLink(PvecmSubcommand verb, PvecmSubcommand.Call call) throws IOException {
        Map<String, String> addresses = LinkChange.addresses(call.rest());
        int link = call.given().number("link", 0);
        try (FileAccess.Lock _ = LocalOperationLock.take(managedHost, terminal);
                LinkChange change = new LinkChange(managedHost, terminal)) {
            switch (verb) {
                case ADDRESS_ADD -> change.add(link, addresses);
                case ADDRESS_CHANGE -> change.move(link, addresses);
                default -> change.remove(link);
            }
        }
    }

    /** The rules of {@code quorate firewall} follow only if corosync's unit loads them, because their options are not stored. */
    private void renumber(List<String> pairs) throws IOException {
        new Renumbering(managedHost).run(Renumbering.pairs(pairs), terminal);
        FirewallAllowList needed =
                new FirewallAllowList().guardRing(managedHost.configuration(StandardPaths.COROSYNC_CONF), List.of());
        for (PacketFilter filter : PacketFilter.inUse(terminal)) {
            List<String> blocked = filter.loaded()
                    .map(rules -> rules.allowList().blocked(needed))
                    .orElse(List.of());
            if (!blocked.isEmpty()) {
                throw new OperationException(
                        "this node is renumbered, but its firewall blocks " + String.join(", ", blocked)
                                + "; run 'quorate firewall --apply' again with your options, and save the rules where you load them at boot");
            }
        }
    }
}

package org.quorate.cli.pvecm;

import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.quorate.management.Given;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.api.ClusterApi;
import org.quorate.management.change.Creation;
import org.quorate.management.change.DeviceSetup;
import org.quorate.management.change.ExpectedVotes;
import org.quorate.management.change.Leaving;
import org.quorate.management.change.LinkChange;
import org.quorate.management.change.Removal;
import org.quorate.management.change.Renaming;
import org.quorate.management.conf.ClusterConf;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.MachineLock;
import org.quorate.management.host.ThisMachine;
import org.quorate.management.host.Waiting;
import org.quorate.management.join.CatchUp;
import org.quorate.management.join.JoinJournal;
import org.quorate.management.join.Joining;
import org.quorate.management.join.Reception;
import org.quorate.management.keys.Invitation;
import org.quorate.management.keys.NodeFiles;
import org.quorate.management.keys.SshKeys;
import org.quorate.management.keys.Tickets;
import org.quorate.management.peer.ApiJson;
import org.quorate.posix.file.ExclusiveLock;
import org.quorate.posix.process.Accounts;

/** {@code pvecm}: from the command line to the exit status (spec 70 §1). */
public final class Pvecm {
    private static final int FAILED = 255;
    private static final int NO_CLUSTER = 2;
    /** Of {@code catchup}: the one status for which corosync.service does not start. */
    private static final int REMOVED = 3;

    private static final int CERTIFICATES_SECONDS = 80;
    private static final int INVITATION_MINUTES = 30;

    /** Runs one of the compatible tools. */
    @FunctionalInterface
    public interface Tools {
        int run(String... words);
    }

    private final Tools tools;
    private Terminal terminal = new Terminal("1".equals(System.getenv("PVECM_CLASSIC")));

    public Pvecm(Tools tools) {
        this.tools = tools;
    }

    public int run(List<String> line) {
        Verb verb = Verb.of(line).orElse(null);
        if (line.stream().takeWhile(word -> !word.equals("--")).anyMatch(Set.of("-h", "--help")::contains)) {
            terminal.begin(verb == null ? PvecmHelp.all() : PvecmHelp.of(verb));
            return 0;
        }
        if (verb == null) {
            terminal.warn(PvecmHelp.complaint(line));
            return FAILED;
        }
        try {
            Verb.Call call = verb.read(line, terminal);
            terminal = call.given().isOn("classic") ? new Terminal(true) : terminal;
            prepare(verb);
            return run(verb, call);
        } catch (IOException | RuntimeException e) {
            Refusal refusal = Refusal.of(e);
            terminal.warn(
                    refusal.kind() == Refusal.Kind.PARAMETER
                            ? "400 " + refusal.text() + '\n' + PvecmHelp.synopsis(verb)
                            : refusal.text());
            return refusal.kind() == Refusal.Kind.NO_CLUSTER ? NO_CLUSTER : FAILED;
        }
    }

    private void prepare(Verb verb) throws IOException {
        if (verb == Verb.HELP) {
            return;
        }
        if (Accounts.effectiveUser() != 0) {
            throw new Refusal("please run as root");
        }
        if (Set.of(Verb.ADD, Verb.REPLACE, Verb.LEAVE).contains(verb)
                && Path.of("").toAbsolutePath().startsWith(EtcPve.ROOT)) {
            throw new Refusal("Navigate out of /etc/pve before running 'pvecm " + verb.words()
                    + "', for example by running 'cd'.");
        }
        boolean needsNoMount = verb == Verb.CATCHUP
                || verb == Verb.UPDATECERTS
                || ((verb == Verb.ADD || verb == Verb.REPLACE) && JoinJournal.isPending());
        if (!needsNoMount && !EtcPve.isMounted()) {
            String name = ThisMachine.name();
            terminal.advise((ThisMachine.addressOf(name).isPresent()
                            ? ""
                            : "pmxcfs needs the name '" + name
                                    + "' to resolve to an address that other machines can reach.\n"
                                    + ThisMachine.hostsAdvice(name) + '\n')
                    + "Start it: systemctl enable --now pve-cluster");
            EtcPve.requireMount();
        }
    }

    private int run(Verb verb, Verb.Call call) throws IOException {
        Given given = call.given();
        return switch (verb) {
            case HELP -> print(help(call.rest()));
            case APIVER -> print("1");
            case STATUS -> status(given.isOn("json"));
            case NODES -> given.isOn("json") ? quorumtool("-l", "--json") : quorumtool("-l");
            case MTUNNEL -> MigrationTunnel.run(call, terminal);
            case API -> print(inAscii(api(given)));
            case CATCHUP -> catchUp();
            case INVITE -> invite(given.number("minutes", INVITATION_MINUTES));
            case EXPECTED ->
                terminal.wantsClassic()
                        ? quorumtool("-e", given.text("expected"))
                        : change(() ->
                                ExpectedVotes.set(given.number("expected", 0), given.isOn("others-are-off"), terminal));
            case KEYGEN -> change(() -> Creation.makeKey(Path.of(given.text("filename")), terminal));
            case CREATE -> change(() -> Creation.run(given, terminal));
            case ADD, REPLACE -> change(new Joining(given, verb == Verb.REPLACE, terminal)::run);
            case ADDNODE -> change(() -> new Reception(terminal).addNode(given));
            case DELNODE -> change(() -> Removal.run(given.text("node"), terminal));
            case LEAVE -> change(() -> Leaving.run(given.isOn("yes"), terminal));
            case RENAME -> change(() -> Renaming.run(given.text("name"), terminal));
            case UPDATECERTS -> change(() -> updateCertificates(given));
            case ADDRESS_ADD, ADDRESS_CHANGE, ADDRESS_REMOVE -> change(() -> changeLink(verb, call));
            case QDEVICE_SETUP -> change(new DeviceSetup(given, terminal)::setUp);
            case QDEVICE_REMOVE -> change(new DeviceSetup(given, terminal)::remove);
            case QDEVICE_STATUS -> {
                if (!EtcPve.requireCluster().hasQuorumDevice()) {
                    throw new Refusal("No QDevice configured!");
                }
                yield tools.run("qdevice-tool", given.isOn("verbose") ? "-sv" : "-s");
            }
        };
    }

    @FunctionalInterface
    private interface Step {
        void run() throws IOException;
    }

    /** Ctrl-C, SIGTERM and a lost terminal interrupt it, and the process lives until it has taken back what it must. */
    private static int change(Step step) throws IOException {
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
            return 0;
        } finally {
            done.release();
        }
    }

    private int print(String text) {
        terminal.tell(text);
        return 0;
    }

    private static String help(List<String> command) throws Refusal {
        return command.isEmpty()
                ? PvecmHelp.original()
                : PvecmHelp.of(Verb.of(command).orElseThrow(() -> new Refusal(PvecmHelp.complaint(command))));
    }

    private int status(boolean json) throws IOException {
        ClusterConf conf = EtcPve.requireCluster();
        CatchUp.removal().ifPresent(terminal::warn);
        if (json) {
            return quorumtool("-s", "--json");
        }
        terminal.tell("""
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
                        conf.totem("secauth", "off")));
        return quorumtool("-siH");
    }

    private int quorumtool(String... options) throws IOException {
        ClusterConf _ = EtcPve.requireCluster();
        return tools.run(
                Stream.concat(Stream.of("quorumtool"), Stream.of(options)).toArray(String[]::new));
    }

    /** The key is in it, and must pass any locale. */
    private static String inAscii(JsonNode json) throws IOException {
        return ApiJson.MAPPER
                .writer()
                .with(JsonWriteFeature.ESCAPE_NON_ASCII)
                .writeValueAsString(json)
                .replace("\u007f", "\\u007f");
    }

    private JsonNode api(Given given) {
        try {
            Map<String, String> parameters = ApiJson.texts(ApiJson.parse(System.in.readAllBytes()));
            if (!given.text("path").startsWith("/quorate/")) {
                throw new Refusal(Refusal.Kind.UNKNOWN_REQUEST, "only paths below /quorate are answered here");
            }
            return ApiJson.success(new ClusterApi(System.err::println)
                            .answer(Tickets.ROOT, given.text("method"), given.text("path"), parameters))
                    .put("status", HttpURLConnection.HTTP_OK);
        } catch (IOException e) {
            return ApiJson.failure(Refusal.of(e))
                    .put("status", Refusal.of(e).kind().httpStatus());
        }
    }

    private int catchUp() throws IOException {
        CatchUp.run(terminal);
        Optional<String> removal = CatchUp.removal();
        removal.ifPresent(terminal::warn);
        return removal.isPresent() ? REMOVED : 0;
    }

    /** The word alone is on the standard output, for scripts. */
    private int invite(int minutes) throws IOException {
        String word = Invitation.issue(Duration.ofMinutes(minutes)).text();
        terminal.warn("Good for one node and " + minutes
                + " minutes, and worth root's password. There, run 'pvecm add --invite -' and paste this word:");
        return print(word);
    }

    private void updateCertificates(Given given) throws IOException {
        Operator operator = given.isOn("silent") ? new Silence(terminal) : terminal;
        for (int waited = 0; !EtcPve.isQuorate(); waited += 5) {
            if (waited >= CERTIFICATES_SECONDS) {
                String late =
                        "got timeout when trying to ensure cluster certificates and base file hierarchy is set up - no quorum (yet) or hung pmxcfs?";
                if (!given.isOn("silent")) {
                    throw new Refusal(late);
                }
                terminal.warn(late);
                return;
            }
            operator.tell("waiting for pmxcfs mount to appear and get quorate...");
            boolean _ = Waiting.upTo(5, EtcPve::isQuorate);
        }
        // pveproxy runs this when a join restarts it, and that join has the lock
        try (ExclusiveLock lock = given.isOn("silent") ? MachineLock.takeIfFree() : MachineLock.take(operator)) {
            if (lock != null) {
                NodeFiles.update(given.isOn("force"), "", operator);
                if (given.isOn("unmerge-known-hosts")) {
                    operator.tell("unmerge SSH known hosts");
                    SshKeys.unshareKnownHosts();
                }
                NodeFiles.makeObservedDirectories(operator);
            }
        }
    }

    private record Silence(Terminal terminal) implements Operator {
        @Override
        public void tell(String line) {
            // only warnings are wanted
        }

        @Override
        public void warn(String line) {
            terminal.warn(line);
        }
    }

    private void changeLink(Verb verb, Verb.Call call) throws IOException {
        Map<String, String> addresses = LinkChange.addresses(call.rest());
        int link = call.given().number("link", 0);
        try (ExclusiveLock _ = MachineLock.take(terminal);
                LinkChange change = new LinkChange(terminal)) {
            switch (verb) {
                case ADDRESS_ADD -> change.add(link, addresses);
                case ADDRESS_CHANGE -> change.move(link, addresses);
                default -> change.remove(link);
            }
        }
    }
}

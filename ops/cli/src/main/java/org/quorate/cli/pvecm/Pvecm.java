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
import org.quorate.management.Refusal;
import org.quorate.management.api.ClusterApi;
import org.quorate.management.change.AuthkeyRotation;
import org.quorate.management.change.CertificateUpdate;
import org.quorate.management.change.Creation;
import org.quorate.management.change.DeviceSetup;
import org.quorate.management.change.ExpectedVotes;
import org.quorate.management.change.Leaving;
import org.quorate.management.change.LinkChange;
import org.quorate.management.change.Removal;
import org.quorate.management.change.Renaming;
import org.quorate.management.conf.ClusterConf;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.Machine;
import org.quorate.management.host.MachineLock;
import org.quorate.management.join.CatchUp;
import org.quorate.management.join.JoinJournal;
import org.quorate.management.join.Joining;
import org.quorate.management.join.Reception;
import org.quorate.management.keys.CaRotation;
import org.quorate.management.keys.Invitation;
import org.quorate.management.keys.Tickets;
import org.quorate.management.linux.LinuxMachine;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.spi.FileAccess;
import org.quorate.posix.process.Accounts;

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

    private final Machine machine = LinuxMachine.INSTANCE;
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
                || ((verb == Verb.ADD || verb == Verb.REPLACE) && JoinJournal.isPending(machine));
        if (!needsNoMount && !machine.etcPve().isMounted()) {
            String name = machine.name();
            terminal.advise((machine.addressOf(name).isPresent()
                            ? ""
                            : "pmxcfs needs the name '" + name
                                    + "' to resolve to an address that other machines can reach.\n"
                                    + machine.hostsAdvice(name) + '\n')
                    + "Start it: systemctl enable --now pve-cluster");
            machine.etcPve().requireMount();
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
                        : change(() -> new ExpectedVotes(machine)
                                .set(given.number("expected", 0), given.isOn("others-are-off"), terminal));
            case KEYGEN -> change(() -> new Creation(machine).makeKey(Path.of(given.text("filename")), terminal));
            case CREATE -> change(() -> new Creation(machine).run(given, terminal));
            case ADD, REPLACE -> change(new Joining(machine, given, verb == Verb.REPLACE, terminal)::run);
            case ADDNODE -> change(() -> new Reception(machine, terminal).addNode(given));
            case DELNODE -> change(() -> new Removal(machine).run(given.text("node"), terminal));
            case LEAVE -> change(() -> new Leaving(machine).run(given.isOn("yes"), terminal));
            case RENAME -> change(() -> new Renaming(machine).run(given.text("name"), terminal));
            case ROTATE_AUTHKEY -> change(() -> new AuthkeyRotation(machine).run(terminal));
            case ROTATE_CA -> change(() -> new CaRotation(machine).run(terminal));
            case UPDATECERTS -> change(() -> new CertificateUpdate(machine).run(given, terminal));
            case ADDRESS_ADD, ADDRESS_CHANGE, ADDRESS_REMOVE -> change(() -> changeLink(verb, call));
            case QDEVICE_SETUP -> change(new DeviceSetup(machine, given, terminal)::setUp);
            case QDEVICE_REMOVE -> change(new DeviceSetup(machine, given, terminal)::remove);
            case QDEVICE_STATUS -> {
                if (!machine.etcPve().requireCluster().hasQuorumDevice()) {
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

    /** Runs an operation. Ctrl-C, SIGTERM or a lost terminal interrupts it, and the process exits only after the rollback. */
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
        ClusterConf conf = machine.etcPve().requireCluster();
        new CatchUp(machine).removal().ifPresent(terminal::warn);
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
        ClusterConf _ = machine.etcPve().requireCluster();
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

    private JsonNode api(Given given) {
        try {
            Map<String, String> parameters = ApiJson.texts(ApiJson.parse(System.in.readAllBytes()));
            if (!given.text("path").startsWith("/quorate/")) {
                throw new Refusal(Refusal.Kind.UNKNOWN_REQUEST, "this command accepts only paths below /quorate");
            }
            return ApiJson.success(new ClusterApi(machine, System.err::println)
                            .answer(Tickets.ROOT, given.text("method"), given.text("path"), parameters))
                    .put("status", HttpURLConnection.HTTP_OK);
        } catch (IOException e) {
            return ApiJson.failure(Refusal.of(e))
                    .put("status", Refusal.of(e).kind().httpStatus());
        }
    }

    private int catchUp() throws IOException {
        new CatchUp(machine).run(terminal);
        Optional<String> removal = new CatchUp(machine).removal();
        removal.ifPresent(terminal::warn);
        return removal.isPresent() ? REMOVED : 0;
    }

    /** Prints a join token. Only the token goes to standard output, so that scripts can read it. */
    private int invite(int minutes) throws IOException {
        String token = Invitation.issue(machine, Duration.ofMinutes(minutes)).text();
        terminal.warn("This single-use join token is valid for " + minutes
                + " minutes. Keep it as secret as root's password.\n"
                + "On the new node, run 'pvecm add --invite -' and paste it:");
        return print(token);
    }

    private void changeLink(Verb verb, Verb.Call call) throws IOException {
        Map<String, String> addresses = LinkChange.addresses(call.rest());
        int link = call.given().number("link", 0);
        try (FileAccess.Lock _ = MachineLock.take(machine, terminal);
                LinkChange change = new LinkChange(machine, terminal)) {
            switch (verb) {
                case ADDRESS_ADD -> change.add(link, addresses);
                case ADDRESS_CHANGE -> change.move(link, addresses);
                default -> change.remove(link);
            }
        }
    }
}

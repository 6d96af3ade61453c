package org.quorate.management.join;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.host.StandardPaths;
import org.quorate.management.Given;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.FormerState;
import org.quorate.management.host.Machine;
import org.quorate.management.host.MachineLock;
import org.quorate.management.keys.Invitation;
import org.quorate.management.keys.Secrets;
import org.quorate.management.keys.SshKeys;
import org.quorate.management.keys.Tickets;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.peer.SshPeer;
import org.quorate.management.spi.FileAccess;
import org.quorate.management.spi.Peer;

/**
 * Implements the joining node's side of {@code pvecm add} and {@code pvecm replace} (spec 70 §1.4, §1.5;
 * docs/operating/differences.md 25).
 */
public final class Joining {
    private static final int QUORUM_SECONDS = 60;
    /** How long to wait while other nodes are joining, or until their pending joins expire. */
    private static final int TURN_SECONDS = 600;

    private final Machine machine;
    private final FileAccess files;
    private final Given given;
    private final boolean replaces;
    private final Operator operator;
    private String user = Tickets.ROOT;

    public Joining(Machine machine, Given given, boolean replaces, Operator operator) {
        this.machine = machine;
        this.files = machine.files();
        this.given = given;
        this.replaces = replaces;
        this.operator = operator;
    }

    /** Joins the cluster. An interrupt rolls back the join, like any other failure. */
    public void run() throws IOException {
        try (FileAccess.Lock _ = MachineLock.take(machine, operator)) {
            if (JoinJournal.recover(machine, operator)) {
                return;
            }
            new JoinChecks(machine).requireJoinable(given, operator);
            Peer peer = login();
            Map<String, String> request = request(peer);
            Map<String, String> staged = staged(request);
            List<String> online =
                    operator.wantsClassic() && !replaces && !given.has("invite") ? null : check(peer, staged);
            JoinJournal journal = JoinJournal.begin(machine, peer, user, replaces, operator);
            try {
                operator.tell("Request addition of this node");
                JsonNode welcome =
                        online == null ? addAsTheOriginal(peer, request, journal) : admit(peer, staged, journal);
                journal.keepBelongings();
                enter(welcome, online == null ? List.of() : online);
                journal.becomeMember();
            } catch (IOException | RuntimeException e) {
                machine.threads().clearInterrupt();
                operator.warn(Refusal.of(e).text());
                journal.takeBack();
                throw new Refusal("Cluster join aborted!");
            }
            finish(journal);
        }
    }

    private static void finish(JoinJournal journal) throws Refusal {
        try {
            journal.finish();
        } catch (IOException e) {
            throw new Refusal(Refusal.of(e).text()
                    + "\nThis node is already a member. The quorate-api service will finish the join,"
                    + " or you can run the same command again.");
        }
    }

    private Peer login() throws IOException {
        if (given.isOn("use_ssh")) {
            return SshPeer.login(machine, given.text("hostname"));
        }
        Invitation invitation = given.has("invite") ? invitation() : null;
        String host = invitation == null || given.has("hostname") ? given.text("hostname") : invitation.host();
        String password = invitation == null ? password(host) : invitation.secret();
        user = invitation == null ? Tickets.ROOT : Invitation.userOf(password);
        operator.tell("Establishing API connection with host '" + host + "'");
        Peer peer;
        try {
            peer = machine.https()
                    .login(host, invitation == null ? fingerprint(host) : invitation.fingerprint(), user, password);
        } catch (Refusal refusal) {
            throw refusal.kind() != Refusal.Kind.NOT_LOGGED_IN
                    ? refusal
                    : new Refusal("401 authentication failure: "
                            + (invitation == null
                                    ? "wrong root password for " + host
                                    : "the invitation has expired or has been used; run 'pvecm invite' again"));
        }
        operator.tell("Login succeeded.");
        return peer;
    }

    /**
     * Reads the invitation. With {@code -} it prompts for it, because every user of the machine can read a command
     * line.
     */
    private Invitation invitation() throws IOException {
        return Invitation.parse(
                given.text("invite").equals("-")
                        ? operator.password("Please paste the invitation: ").strip()
                        : given.text("invite"));
    }

    private String password(String host) throws IOException {
        return given.has("password")
                ? given.text("password")
                : operator.password("Please enter superuser (root) password for '" + host + "': ");
    }

    private String fingerprint(String host) throws IOException {
        if (given.has("fingerprint")) {
            return given.text("fingerprint");
        }
        String shown = machine.https().fingerprintAt(host);
        if (!operator.confirms(
                "The authenticity of host '" + host + "' can't be established.\nX509 SHA256 key fingerprint is " + shown
                        + ".\nAre you sure you want to continue connecting (yes/no)? ")) {
            throw new Refusal("Fingerprint not verified, abort!");
        }
        return shown;
    }

    /** Builds the parameters of the join request (spec 70 §1.4.2, steps 3 and 4). */
    private Map<String, String> request(Peer peer) throws IOException {
        operator.tell("check cluster join API version");
        boolean hasVersion;
        try {
            hasVersion =
                    peer.call("GET", "/cluster/config/apiversion", Map.of()).asInt() >= 1;
        } catch (Refusal older) {
            hasVersion = false;
        }
        Map<String, String> request = given.matching("link[0-7]|nodeid|votes");
        if (hasVersion) {
            request.put("apiversion", "1");
        }
        if (given.links().isEmpty() && !replaces) {
            String own = machine.address().toString();
            operator.tell("No cluster network links passed explicitly, fallback to local node IP '" + own + "'");
            request.put(hasVersion ? "new_node_ip" : "link0", own);
        }
        return request;
    }

    /**
     * Builds the parameters of a staged join. They omit {@code force}, which would let a second machine with a member's
     * name take its place.
     */
    private Map<String, String> staged(Map<String, String> request) throws IOException {
        Map<String, String> staged = new TreeMap<>(request);
        staged.put("node", machine.name());
        staged.put("attempt", Secrets.word(machine.random()));
        staged.put("replace", replaces ? "1" : "0");
        staged.put(
                "guests",
                JoinJournal.ownGuests(machine).stream().map(Reception::guestId).collect(Collectors.joining(",")));
        return staged;
    }

    /**
     * Runs the checks and returns the members that are online. Returns {@code null} if the peer runs Proxmox's pvecm,
     * which has no such checks.
     */
    private @Nullable List<String> check(Peer peer, Map<String, String> staged) throws IOException {
        JsonNode plan;
        try {
            plan = inTurn(peer, "/quorate/join/check", staged);
        } catch (Refusal refusal) {
            if (refusal.kind() != Refusal.Kind.UNKNOWN_REQUEST) {
                throw refusal;
            }
            if (replaces) {
                throw new Refusal(
                        "that node runs Proxmox's pvecm, which cannot replace a node; use 'pvecm add --force'");
            }
            operator.tell(
                    "that node runs Proxmox's pvecm: the links are not tested, and this node's vote counts at once");
            return null;
        }
        return new JoinChecks(machine).complete(plan, peer, operator);
    }

    private JsonNode admit(Peer peer, Map<String, String> staged, JoinJournal journal) throws IOException {
        journal.undoBy("DELETE", "/quorate/join/" + staged.get("attempt"));
        return inTurn(peer, "/quorate/join", staged);
    }

    private JsonNode inTurn(Peer peer, String path, Map<String, String> parameters) throws IOException {
        for (int seconds = 0; ; seconds++) {
            try {
                return peer.call("POST", path, parameters);
            } catch (Refusal refusal) {
                if (refusal.kind() != Refusal.Kind.BUSY || seconds == TURN_SECONDS) {
                    throw refusal;
                }
                if (seconds % 10 == 0) {
                    operator.tell("waiting: " + refusal.getMessage());
                }
                machine.time().pause(Duration.ofSeconds(1));
            }
        }
    }

    private JsonNode addAsTheOriginal(Peer peer, Map<String, String> request, JoinJournal journal) throws IOException {
        String path = "/cluster/config/nodes/" + machine.name();
        if (given.isOn("force")) {
            request.put("force", "1");
        }
        JsonNode welcome;
        try {
            welcome = inTurn(peer, path, request);
        } catch (Refusal refusal) {
            if (refusal.kind() == Refusal.Kind.UNKNOWN_REQUEST) {
                throw new Refusal(
                        "Remote side is not able to use API for Cluster join!\nPass the 'use_ssh' switch or update the remote side.");
            }
            StringBuilder text = new StringBuilder("An error occurred on the cluster node: " + refusal.getMessage());
            refusal.errors()
                    .forEach((key, error) -> text.append(key.startsWith("warning") ? "\n* " : "\n! ")
                            .append(error));
            throw new Refusal(text.toString());
        }
        // The entry is known to belong to this attempt only at this point, and only without --force.
        if (!given.isOn("force")) {
            journal.undoBy("DELETE", path);
        }
        return welcome;
    }

    private void enter(JsonNode welcome, List<String> online) throws IOException {
        welcome.path("warnings").forEach(warning -> operator.warn("cluster: " + warning.asText()));
        byte[] key = JoinChecks.key(welcome);
        operator.tell("Join request OK, finishing setup locally");
        new SshKeys(machine).unshareKnownHosts();
        new FormerState(machine).setAside(operator);
        files.createParents(StandardPaths.AUTHKEY);
        if (key.length > 0) {
            files.replace(StandardPaths.AUTHKEY, key, "r--------");
        }
        files.replace(StandardPaths.COROSYNC_CONF, ApiJson.asBytes(welcome.path("corosync_conf")), "rw-r--r--");
        CheckTable table = new CheckTable();
        new OutboundProbe(machine, machine.configuration(StandardPaths.COROSYNC_CONF)).run(online, table);
        table.report(operator);
        new CatchUp(machine).forgetRemoval();
        new FormerState(machine).startServices();
        operator.begin("waiting for quorum...");
        // A node with many votes is quorate by itself, and must not write before it has received the cluster's files.
        boolean isIn = machine.time()
                .upTo(QUORUM_SECONDS, () -> machine.etcPve().isQuorate() && files.isDirectory(EtcPve.NODES));
        operator.tell(isIn ? "OK" : "");
        if (!isIn) {
            throw new Refusal("this node has not joined the cluster after " + QUORUM_SECONDS
                    + " s; 'journalctl -u corosync -u pve-cluster' shows the cause");
        }
    }
}

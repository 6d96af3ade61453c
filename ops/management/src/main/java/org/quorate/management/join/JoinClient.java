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
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.JoinBackup;
import org.quorate.management.host.LocalOperationLock;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.keys.JoinToken;
import org.quorate.management.keys.LoginTickets;
import org.quorate.management.keys.Secrets;
import org.quorate.management.keys.SshKeys;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.peer.ProvenPeerApi;
import org.quorate.management.peer.SshPeerApi;
import org.quorate.management.spi.FileAccess;
import org.quorate.management.spi.PeerApi;

/**
 * Implements the joining node's side of {@code pvecm add} and {@code pvecm replace} (spec 70 §1.4, §1.5;
 * docs/reference/differences.md 25).
 */
public final class JoinClient {
    private static final String API_VERSION = "/cluster/config/apiversion";
    /** How long to wait while other nodes are joining, or until their pending joins expire. */
    private static final int TURN_SECONDS = 600;

    private final ManagedHost managedHost;
    private final FileAccess files;
    private final ValidatedParameters validatedParameters;
    private final boolean replaces;
    private final OperatorConsole operator;
    private String user = LoginTickets.ROOT;

    public JoinClient(
            ManagedHost managedHost,
            ValidatedParameters validatedParameters,
            boolean replaces,
            OperatorConsole operator) {
        this.managedHost = managedHost;
        this.files = managedHost.files();
        this.validatedParameters = validatedParameters;
        this.replaces = replaces;
        this.operator = operator;
    }

    /** Joins the cluster. An interrupt rolls back the join, like any other failure. */
    public void run() throws IOException {
        try (FileAccess.Lock _ = LocalOperationLock.take(managedHost, operator)) {
            if (JoinRecoveryLog.recover(managedHost, operator)) {
                return;
            }
            new JoinChecks(managedHost).requireJoinable(validatedParameters, operator);
            PeerApi peer = login();
            Map<String, String> request = request(peer);
            Map<String, String> staged = staged(request);
            List<String> online = operator.wantsClassic() && !replaces && !validatedParameters.has("invite")
                    ? null
                    : check(peer, staged);
            JoinRecoveryLog journal = JoinRecoveryLog.begin(managedHost, peer, user, replaces, operator);
            try {
                operator.print("Request addition of this node");
                JsonNode welcome = online == null ? addClassic(peer, request, journal) : admit(peer, staged, journal);
                journal.saveKeysAndGuests();
                enter(welcome, online == null ? List.of() : online);
                journal.becomeMember();
            } catch (IOException | RuntimeException e) {
                managedHost.threads().clearInterrupt();
                operator.warn(OperationException.of(e).text());
                journal.rollBack();
                throw new OperationException("Cluster join aborted!");
            }
            finish(journal);
        }
    }

    private static void finish(JoinRecoveryLog journal) throws OperationException {
        try {
            journal.finish();
        } catch (IOException e) {
            throw new OperationException(OperationException.of(e).text()
                    + "\nThis node is already a member. The quorate-api service will finish the join,"
                    + " or you can run the same command again.");
        }
    }

    private PeerApi login() throws IOException {
        if (validatedParameters.isOn("use_ssh")) {
            return SshPeerApi.login(managedHost, validatedParameters.text("hostname"));
        }
        JoinToken joinToken = validatedParameters.has("invite") ? invitation() : null;
        String host = joinToken == null || validatedParameters.has("hostname")
                ? validatedParameters.text("hostname")
                : joinToken.host();
        String password = joinToken == null ? password(host) : "";
        user = joinToken == null ? LoginTickets.ROOT : JoinToken.userOf(joinToken.secret());
        operator.print("Establishing API connection with host '" + host + "'");
        PeerApi peer;
        try {
            if (joinToken != null) {
                peer = ProvenPeerApi.asInvited(
                        managedHost.https(), host, joinToken.fingerprint(), joinToken.proofKey());
                JsonNode _ = peer.call("GET", API_VERSION, Map.of());
            } else {
                peer = managedHost.https().login(host, fingerprint(host), user, password);
            }
        } catch (OperationException exception) {
            throw exception.kind() != OperationException.Kind.NOT_LOGGED_IN
                    ? exception
                    : new OperationException("401 authentication failure: "
                            + (joinToken == null
                                    ? "wrong root password for " + host
                                    : "the join token has expired or has been used, or another program than quorate-api answers at "
                                            + host + "; run 'pvecm invite' again"));
        }
        operator.print("Login succeeded.");
        return peer;
    }

    /**
     * Reads the join token. With {@code -} it prompts for it, because every user of the machine can read a command
     * line.
     */
    private JoinToken invitation() throws IOException {
        return JoinToken.parse(
                validatedParameters.text("invite").equals("-")
                        ? operator.password("Please paste the join token: ").strip()
                        : validatedParameters.text("invite"));
    }

    private String password(String host) throws IOException {
        return validatedParameters.has("password")
                ? validatedParameters.text("password")
                : operator.password("Please enter superuser (root) password for '" + host + "': ");
    }

    private String fingerprint(String host) throws IOException {
        if (validatedParameters.has("fingerprint")) {
            return validatedParameters.text("fingerprint");
        }
        String shown = managedHost.https().fingerprintAt(host);
        if (!operator.confirms(
                "The authenticity of host '" + host + "' can't be established.\nX509 SHA256 key fingerprint is " + shown
                        + ".\nAre you sure you want to continue connecting (yes/no)? ")) {
            throw new OperationException("Fingerprint not verified, abort!");
        }
        return shown;
    }

    /** Builds the parameters of the join request (spec 70 §1.4.2, steps 3 and 4). */
    private Map<String, String> request(PeerApi peer) throws IOException {
        operator.print("check cluster join API version");
        boolean hasVersion;
        try {
            hasVersion = peer.call("GET", API_VERSION, Map.of()).asInt() >= 1;
        } catch (OperationException older) {
            hasVersion = false;
        }
        Map<String, String> request = validatedParameters.matching("link[0-7]|nodeid|votes");
        if (hasVersion) {
            request.put("apiversion", "1");
        }
        if (validatedParameters.links().isEmpty() && !replaces) {
            String own = managedHost.address().toString();
            operator.print("No cluster network links passed explicitly, fallback to local node IP '" + own + "'");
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
        staged.put("node", managedHost.name());
        // Without the prefix, a member of release 1.1.1 would take this node off the list of QuorateNodes.
        staged.put("attempt", "proving-" + Secrets.randomToken(managedHost.random()));
        staged.put("replace", replaces ? "1" : "0");
        staged.put(
                "guests",
                JoinRecoveryLog.ownGuests(managedHost).stream()
                        .map(JoinServer::guestId)
                        .collect(Collectors.joining(",")));
        return staged;
    }

    /**
     * Runs the checks and returns the members that are online. Returns {@code null} if the peer runs Proxmox's pvecm,
     * which has no such checks.
     */
    private @Nullable List<String> check(PeerApi peer, Map<String, String> staged) throws IOException {
        JsonNode plan;
        try {
            plan = callWhenNotBusy(peer, "/quorate/join/check", staged);
        } catch (OperationException exception) {
            if (exception.kind() != OperationException.Kind.UNKNOWN_REQUEST) {
                throw exception;
            }
            if (replaces) {
                throw new OperationException(
                        "that node runs Proxmox's pvecm, which cannot replace a node; use 'pvecm add --force'");
            }
            operator.print(
                    "that node runs Proxmox's pvecm: the links are not tested, and this node's vote counts at once");
            return null;
        }
        return new JoinChecks(managedHost).complete(plan, peer, validatedParameters, replaces, operator);
    }

    private JsonNode admit(PeerApi peer, Map<String, String> staged, JoinRecoveryLog journal) throws IOException {
        journal.undoBy("DELETE", "/quorate/join/" + staged.get("attempt"));
        return callWhenNotBusy(peer, "/quorate/join", staged);
    }

    private JsonNode callWhenNotBusy(PeerApi peer, String path, Map<String, String> parameters) throws IOException {
        for (int seconds = 0; ; seconds++) {
            try {
                return peer.call("POST", path, parameters);
            } catch (OperationException exception) {
                if (exception.kind() != OperationException.Kind.BUSY || seconds == TURN_SECONDS) {
                    throw exception;
                }
                if (seconds % 10 == 0) {
                    operator.print("waiting: " + exception.getMessage());
                }
                managedHost.time().pause(Duration.ofSeconds(1));
            }
        }
    }

    private JsonNode addClassic(PeerApi peer, Map<String, String> request, JoinRecoveryLog journal) throws IOException {
        String path = "/cluster/config/nodes/" + managedHost.name();
        if (validatedParameters.isOn("force")) {
            request.put("force", "1");
        }
        JsonNode welcome;
        try {
            welcome = callWhenNotBusy(peer, path, request);
        } catch (OperationException exception) {
            if (exception.kind() == OperationException.Kind.UNKNOWN_REQUEST) {
                throw new OperationException(
                        "Remote side is not able to use API for Cluster join!\nPass the 'use_ssh' switch or update the remote side.");
            }
            StringBuilder text = new StringBuilder("An error occurred on the cluster node: " + exception.getMessage());
            exception
                    .errors()
                    .forEach((key, error) -> text.append(key.startsWith("warning") ? "\n* " : "\n! ")
                            .append(error));
            throw new OperationException(text.toString());
        }
        // The entry is known to belong to this attempt only at this point, and only without --force.
        if (!validatedParameters.isOn("force")) {
            journal.undoBy("DELETE", path);
        }
        return welcome;
    }

    private void enter(JsonNode welcome, List<String> online) throws IOException {
        welcome.path("warnings").forEach(warning -> operator.warn("cluster: " + warning.asText()));
        byte[] key = JoinChecks.key(welcome);
        operator.print("Join request OK, finishing setup locally");
        new SshKeys(managedHost).unshareKnownHosts();
        new JoinBackup(managedHost).setAside(operator);
        files.createParents(StandardPaths.AUTHKEY);
        if (key.length > 0) {
            files.replace(StandardPaths.AUTHKEY, key, "r--------");
        }
        files.replace(StandardPaths.COROSYNC_CONF, ApiJson.asBytes(welcome.path("corosync_conf")), "rw-r--r--");
        JoinCheckReport table = new JoinCheckReport();
        new OutboundLinkProbe(managedHost, managedHost.configuration(StandardPaths.COROSYNC_CONF)).run(online, table);
        table.report(operator);
        new StartupConfigFetcher(managedHost).forgetRemoval();
        new JoinBackup(managedHost).startServices();
        operator.begin("waiting for quorum...");
        int seconds = managedHost.ringSeconds();
        // A node with many votes is quorate by itself, and must not write before it has received the cluster's files.
        boolean isIn = managedHost
                .time()
                .waitUntil(seconds, () -> managedHost.etcPve().isQuorate() && files.isDirectory(EtcPve.NODES));
        operator.print(isIn ? "OK" : "");
        if (!isIn) {
            throw new OperationException("this node has not joined the cluster after " + seconds
                    + " s; 'journalctl -u corosync -u pve-cluster' shows the cause");
        }
    }
}

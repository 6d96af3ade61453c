package org.quorate.management.join;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.host.StandardPaths;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.conf.NodelistEntry;
import org.quorate.management.host.CorosyncConfTransaction;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.JoinBackup;
import org.quorate.management.host.LocalOperationLock;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.host.VoteChange;
import org.quorate.management.keys.InheritedSshKeys;
import org.quorate.management.keys.JoinToken;
import org.quorate.management.keys.NodeFileGenerator;
import org.quorate.management.keys.SshKeys;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.peer.ProvenPeerApi;
import org.quorate.management.peer.SshPeerApi;
import org.quorate.management.spi.PeerApi;

/**
 * The persistent record of a join in progress, on the disk of the joining node. An unfinished join is rolled back if
 * the node is not a member yet, and completed otherwise. The command does that itself or, if it was killed, the next
 * process that takes the {@link LocalOperationLock}.
 */
public final class JoinRecoveryLog {
    private static final Path FILE = StandardPaths.PMXCFS_STATE.resolve("join.json");

    private final ManagedHost managedHost;
    private final ObjectNode json;
    private final OperatorConsole operator;

    private JoinRecoveryLog(ManagedHost managedHost, ObjectNode json, OperatorConsole operator) {
        this.managedHost = managedHost;
        this.json = json;
        this.operator = operator;
    }

    static JoinRecoveryLog begin(
            ManagedHost managedHost, PeerApi peer, String user, boolean replaces, OperatorConsole operator)
            throws IOException {
        JoinRecoveryLog journal = new JoinRecoveryLog(
                managedHost,
                ApiJson.object().put("user", user).put("replaces", replaces).set("peer", peer.save()),
                operator);
        journal.store();
        return journal;
    }

    /**
     * Saves what must survive the replacement of {@code /etc/pve}: root's ssh keys and this node's guests. It is called
     * as late as possible.
     */
    void saveKeysAndGuests() throws IOException {
        json.put("keys", ApiJson.asText(new SshKeys(managedHost).authorized().getBytes(SurrogateEscape.CHARSET)));
        new InheritedSshKeys(managedHost).forgetUnlinking();
        ObjectNode guests = json.putObject("guests");
        for (Path file : ownGuests(managedHost)) {
            guests.put(file.toString(), ApiJson.asText(managedHost.files().read(file)));
        }
        managedHost.etcPve().requireMount();
        store();
    }

    /**
     * Rolls back a join that cannot be finished, whose guests exist only in the previous database. Returns whether
     * there was such a join.
     */
    public static boolean abandon(ManagedHost managedHost, OperatorConsole operator) throws IOException {
        if (new JoinBackup(managedHost).isPending()
                && ApiJson.parse(managedHost.files().bytes(FILE)) instanceof ObjectNode json) {
            operator.warn("found an unfinished join: rolling it back");
            new JoinRecoveryLog(managedHost, json, operator).rollBack();
            return true;
        }
        new JoinBackup(managedHost).restore();
        end(managedHost);
        return false;
    }

    static List<Path> ownGuests(ManagedHost managedHost) throws IOException {
        return managedHost.etcPve().guests(EtcPve.NODES.resolve(managedHost.name()));
    }

    /** Returns whether {@link #recover} has something to do. */
    public static boolean isPending(ManagedHost managedHost) throws IOException {
        JoinBackup former = new JoinBackup(managedHost);
        return managedHost.files().exists(FILE) || former.isPending() || former.isHalfDiscarded();
    }

    /**
     * Completes or rolls back an interrupted join, or rolls back an interrupted leave.
     *
     * @return whether this node has become a member as a result
     */
    public static boolean recover(ManagedHost managedHost, OperatorConsole operator) throws IOException {
        if (!(ApiJson.parse(managedHost.files().bytes(FILE)) instanceof ObjectNode json)) {
            JoinBackup former = new JoinBackup(managedHost);
            former.restore();
            former.discard();
            end(managedHost);
            return false;
        }
        JoinRecoveryLog journal = new JoinRecoveryLog(managedHost, json, operator);
        if (journal.isMember()
                && new StartupConfigFetcher(managedHost).removal().isEmpty()) {
            Optional<PendingJoin> probation = PendingJoin.of(managedHost, managedHost.name());
            if (probation.isPresent()) {
                probation.get().resume(managedHost);
            }
            managedHost.etcPve().requireWritable();
            operator.warn("a join was interrupted after this node had become a member: finishing it");
            journal.finish();
            return true;
        }
        operator.warn("a join was interrupted: rolling it back");
        journal.rollBack();
        return false;
    }

    /** Records the request that rolls back the join on the cluster's side. */
    void undoBy(String method, String path) throws IOException {
        json.put("undo_method", method).put("undo_path", path);
        store();
    }

    boolean isMember() {
        return json.path("member").asBoolean();
    }

    void becomeMember() throws IOException {
        managedHost.etcPve().awaitWritable();
        managedHost.files().replace(FILE, json.deepCopy().put("member", true).toString(), "rw-------");
        json.put("member", true);
    }

    void rollBack() throws IOException {
        new JoinBackup(managedHost).restore();
        new StartupConfigFetcher(managedHost).forgetRemoval();
        if (json.has("undo_path")) {
            try {
                savedPeer()
                        .call(
                                json.path("undo_method").asText(),
                                json.path("undo_path").asText(),
                                Map.of());
            } catch (IOException e) {
                operator.warn("the cluster has not rolled back the join: "
                        + OperationException.of(e).text()
                        + "\nIf its corosync.conf still lists this node in three minutes, run 'pvecm delnode "
                        + managedHost.name() + "' on a cluster node.");
            }
        }
        end(managedHost);
        operator.warn("this node is back in its previous state; you can run the same command again");
    }

    /** Completes the join. Every step is idempotent. */
    void finish() throws IOException {
        String name = managedHost.name();
        Optional<PendingJoin> probation = PendingJoin.of(managedHost, name);
        if (probation.isPresent()) {
            if (probation.get().votes() > 1) {
                // The votes are granted in steps, and the cluster drops the pending join if this node is unreachable
                // for long between two steps.
                json.put("votes", probation.get().votes());
                store();
            }
            try (CorosyncConfTransaction change = CorosyncConfTransaction.begin(managedHost, operator)) {
                operator.print("all members have accepted this node; enabling its vote");
                probation.get().promote(managedHost, change);
            }
        } else if (managedHost.etcPve().conf().requiredNode(name).votes()
                < json.path("votes").asInt()) {
            try (CorosyncConfTransaction change = CorosyncConfTransaction.begin(managedHost, operator)) {
                new VoteChange(managedHost, change).set(name, json.path("votes").asInt());
            }
        }
        NodelistEntry self = managedHost.etcPve().conf().requiredNode(name);
        JoinToken.spend(managedHost, json.path("user").asText());
        SshKeys ssh = new SshKeys(managedHost);
        if (json.path("replaces").asBoolean()) {
            ssh.forget(self, operator);
            managedHost.files().deleteIfExists(EtcPve.NODES.resolve(name).resolve("pve-ssl.key"));
        }
        ssh.checkRootLogin(operator);
        new NodeFileGenerator(managedHost)
                .update(true, SurrogateEscape.decode(ApiJson.asBytes(json.path("keys"))), operator);
        importGuests();
        operator.print("generated new node certificate"
                + (operator.wantsClassic() || managedHost.hasPveproxy()
                        ? ", restart pveproxy and pvedaemon services"
                        : ""));
        if (managedHost.hasPveproxy()
                && !managedHost.programs().succeeds("systemctl", "reload-or-restart", "pvedaemon", "pveproxy")) {
            operator.warn("pvedaemon and pveproxy did not restart; see 'systemctl status pvedaemon pveproxy'");
        }
        managedHost.etcPve().sync();
        new JoinBackup(managedHost).discard();
        end(managedHost);
        operator.print("successfully added node '" + name + "' to cluster.");
    }

    private PeerApi savedPeer() {
        JsonNode saved = json.path("peer");
        String host = saved.path("host").asText();
        if (saved.has(ProvenPeerApi.SAVED_KEY)) {
            return ProvenPeerApi.asInvited(
                    managedHost.https(),
                    host,
                    saved.path("fingerprint").asText(),
                    saved.path(ProvenPeerApi.SAVED_KEY).asText());
        }
        return saved.has("ticket")
                ? managedHost
                        .https()
                        .withTicket(
                                host,
                                saved.path("fingerprint").asText(),
                                saved.path("ticket").asText(),
                                saved.path("csrf").asText(),
                                PeerApi.CHANGE_SECONDS)
                : new SshPeerApi(managedHost, host);
    }

    private void importGuests() throws IOException {
        Set<String> taken = managedHost.etcPve().guests(EtcPve.NODES).stream()
                .map(JoinServer::guestId)
                .collect(Collectors.toSet());
        for (var guest : json.path("guests").properties()) {
            Path file = Path.of(guest.getKey());
            byte[] content = ApiJson.asBytes(guest.getValue());
            if (!taken.contains(JoinServer.guestId(file))) {
                managedHost.etcPve().write(file, content);
                operator.print("imported " + file);
            } else if (Arrays.equals(content, managedHost.files().bytes(file))) {
                operator.print("the cluster already has " + file);
            } else if (managedHost.files().exists(file)
                    && !json.path("replaces").asBoolean()) {
                // The cluster has kept this file since the node left, and the guest has run on the node meanwhile.
                managedHost
                        .etcPve()
                        .write(
                                Path.of(file + ".before-rejoin"),
                                managedHost.files().read(file));
                managedHost.etcPve().write(file, content);
                operator.warn(
                        "imported " + file + "; the cluster's earlier version is kept as " + file + ".before-rejoin");
            } else {
                managedHost.etcPve().write(Path.of(file + ".id-taken"), content);
                operator.warn("the cluster already has another configuration of guest " + JoinServer.guestId(file)
                        + "; this node's is kept as " + file + ".id-taken");
            }
        }
    }

    /**
     * Deletes the record, including what a kill during a write has left behind, because it contains login credentials.
     */
    private static void end(ManagedHost managedHost) throws IOException {
        managedHost.files().discardUnfinished(FILE);
        managedHost.files().deleteIfExists(FILE);
    }

    private void store() throws IOException {
        managedHost.files().replace(FILE, json.toString(), "rw-------");
    }
}

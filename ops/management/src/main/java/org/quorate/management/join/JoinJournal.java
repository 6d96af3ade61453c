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
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.conf.ListedNode;
import org.quorate.management.host.ConfChange;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.FormerState;
import org.quorate.management.host.Machine;
import org.quorate.management.host.VoteChange;
import org.quorate.management.keys.Invitation;
import org.quorate.management.keys.NodeFiles;
import org.quorate.management.keys.SshKeys;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.peer.SshPeer;
import org.quorate.management.spi.Peer;

/**
 * The persistent record of a join in progress, on the disk of the joining node. An unfinished join is rolled back if
 * the node is not a member yet, and completed otherwise. The command does that itself or, if it was killed, the next
 * process that takes the {@link MachineLock}.
 */
public final class JoinJournal {
    private static final Path FILE = StandardPaths.PMXCFS_STATE.resolve("join.json");

    private static final int WRITABLE_SECONDS = 60;

    private final Machine machine;
    private final ObjectNode json;
    private final Operator operator;

    private JoinJournal(Machine machine, ObjectNode json, Operator operator) {
        this.machine = machine;
        this.json = json;
        this.operator = operator;
    }

    static JoinJournal begin(Machine machine, Peer peer, String user, boolean replaces, Operator operator)
            throws IOException {
        JoinJournal journal = new JoinJournal(
                machine,
                ApiJson.object().put("user", user).put("replaces", replaces).set("peer", peer.save()),
                operator);
        journal.store();
        return journal;
    }

    /**
     * Saves what must survive the replacement of {@code /etc/pve}: root's ssh keys and this node's guests. It is called
     * as late as possible.
     */
    void keepBelongings() throws IOException {
        json.put("keys", ApiJson.asText(new SshKeys(machine).authorized().getBytes(SurrogateEscape.CHARSET)));
        ObjectNode guests = json.putObject("guests");
        for (Path file : ownGuests(machine)) {
            guests.put(file.toString(), ApiJson.asText(machine.files().read(file)));
        }
        machine.etcPve().requireMount();
        store();
    }

    /**
     * Rolls back a join that cannot be finished, whose guests exist only in the previous database. Returns whether
     * there was such a join.
     */
    public static boolean abandon(Machine machine, Operator operator) throws IOException {
        if (new FormerState(machine).isPending()
                && ApiJson.parse(machine.files().bytes(FILE)) instanceof ObjectNode json) {
            operator.warn("found an unfinished join: rolling it back");
            new JoinJournal(machine, json, operator).takeBack();
            return true;
        }
        new FormerState(machine).restore();
        end(machine);
        return false;
    }

    static List<Path> ownGuests(Machine machine) throws IOException {
        return machine.etcPve().guests(EtcPve.NODES.resolve(machine.name()));
    }

    /** Returns whether {@link #recover} has something to do. */
    public static boolean isPending(Machine machine) throws IOException {
        FormerState former = new FormerState(machine);
        return machine.files().exists(FILE) || former.isPending() || former.isHalfDiscarded();
    }

    /**
     * Completes or rolls back an interrupted join, or rolls back an interrupted leave.
     *
     * @return whether this node has become a member as a result
     */
    public static boolean recover(Machine machine, Operator operator) throws IOException {
        if (!(ApiJson.parse(machine.files().bytes(FILE)) instanceof ObjectNode json)) {
            FormerState former = new FormerState(machine);
            former.restore();
            former.discard();
            end(machine);
            return false;
        }
        JoinJournal journal = new JoinJournal(machine, json, operator);
        if (journal.isMember() && new CatchUp(machine).removal().isEmpty()) {
            Optional<Probation> probation = Probation.of(machine, machine.name());
            if (probation.isPresent()) {
                probation.get().resume(machine);
            }
            machine.etcPve().requireQuorum();
            operator.warn("a join was interrupted after this node had become a member: finishing it");
            journal.finish();
            return true;
        }
        operator.warn("a join was interrupted: rolling it back");
        journal.takeBack();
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
        machine.etcPve().awaitWritable(WRITABLE_SECONDS);
        machine.files().replace(FILE, json.deepCopy().put("member", true).toString(), "rw-------");
        json.put("member", true);
    }

    void takeBack() throws IOException {
        new FormerState(machine).restore();
        new CatchUp(machine).forgetRemoval();
        if (json.has("undo_path")) {
            try {
                savedPeer()
                        .call(
                                json.path("undo_method").asText(),
                                json.path("undo_path").asText(),
                                Map.of());
            } catch (IOException e) {
                operator.warn("the cluster has not rolled back the join: "
                        + Refusal.of(e).text()
                        + "\nIf its corosync.conf still lists this node in three minutes, run 'pvecm delnode "
                        + machine.name() + "' on a cluster node.");
            }
        }
        end(machine);
        operator.warn("this node is back in its previous state; you can run the same command again");
    }

    /** Completes the join. Every step is idempotent. */
    void finish() throws IOException {
        String name = machine.name();
        Optional<Probation> probation = Probation.of(machine, name);
        if (probation.isPresent()) {
            if (probation.get().votes() > 1) {
                // The votes are granted in steps, and the cluster drops the pending join if this node is unreachable
                // for long between two steps.
                json.put("votes", probation.get().votes());
                store();
            }
            try (ConfChange change = ConfChange.begin(machine, operator)) {
                operator.tell("all members have accepted this node; enabling its vote");
                probation.get().promote(machine, change);
            }
        } else if (machine.etcPve().conf().requiredNode(name).votes()
                < json.path("votes").asInt()) {
            try (ConfChange change = ConfChange.begin(machine, operator)) {
                new VoteChange(machine, change).set(name, json.path("votes").asInt());
            }
        }
        ListedNode self = machine.etcPve().conf().requiredNode(name);
        Invitation.spend(machine, json.path("user").asText());
        SshKeys ssh = new SshKeys(machine);
        if (json.path("replaces").asBoolean()) {
            ssh.forget(self, operator);
            machine.files().deleteIfExists(EtcPve.NODES.resolve(name).resolve("pve-ssl.key"));
        }
        ssh.permitRootLogin(operator);
        new NodeFiles(machine).update(true, SurrogateEscape.decode(ApiJson.asBytes(json.path("keys"))), operator);
        importGuests();
        operator.tell("generated new node certificate, restart pveproxy and pvedaemon services");
        if (machine.hasPveproxy()
                && !machine.programs().succeeds("systemctl", "reload-or-restart", "pvedaemon", "pveproxy")) {
            operator.warn("pvedaemon and pveproxy did not restart; see 'systemctl status pvedaemon pveproxy'");
        }
        new FormerState(machine).discard();
        end(machine);
        operator.tell("successfully added node '" + name + "' to cluster.");
    }

    private Peer savedPeer() {
        JsonNode saved = json.path("peer");
        String host = saved.path("host").asText();
        return saved.has("ticket")
                ? machine.https()
                        .withTicket(
                                host,
                                saved.path("fingerprint").asText(),
                                saved.path("ticket").asText(),
                                saved.path("csrf").asText(),
                                Peer.CHANGE_SECONDS)
                : new SshPeer(machine, host);
    }

    private void importGuests() throws IOException {
        Set<String> taken = machine.etcPve().guests(EtcPve.NODES).stream()
                .map(Reception::guestId)
                .collect(Collectors.toSet());
        for (var guest : json.path("guests").properties()) {
            Path file = Path.of(guest.getKey());
            byte[] content = ApiJson.asBytes(guest.getValue());
            if (!taken.contains(Reception.guestId(file))) {
                machine.etcPve().write(file, content);
                operator.tell("imported " + file);
            } else if (!Arrays.equals(content, machine.files().bytes(file))) {
                machine.etcPve().write(Path.of(file + ".id-taken"), content);
                operator.warn("the cluster already has a different guest " + Reception.guestId(file)
                        + "; this node's guest is kept as " + file + ".id-taken");
            }
        }
    }

    /**
     * Deletes the record, including what a kill during a write has left behind, because it contains login credentials.
     */
    private static void end(Machine machine) throws IOException {
        machine.files().discardUnfinished(FILE);
        machine.files().deleteIfExists(FILE);
    }

    private void store() throws IOException {
        machine.files().replace(FILE, json.toString(), "rw-------");
    }
}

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
 * A join in progress, on the joiner's disk. Until the node is a member it ends by being taken back, from then on by being finished: by the command
 * itself or, if that was killed, by whoever takes the {@link MachineLock} next.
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

    /** Notes what is to outlive the tree, at the last moment: root's ssh keys and this node's guests. */
    void keepBelongings() throws IOException {
        json.put("keys", ApiJson.asText(new SshKeys(machine).authorized().getBytes(SurrogateEscape.CHARSET)));
        ObjectNode guests = json.putObject("guests");
        for (Path file : ownGuests(machine)) {
            guests.put(file.toString(), ApiJson.asText(machine.files().read(file)));
        }
        machine.etcPve().requireMount();
        store();
    }

    /** Takes back a join that cannot be finished, whose guests are in the former tree alone. Returns whether there was one. */
    public static boolean abandon(Machine machine, Operator operator) throws IOException {
        if (new FormerState(machine).isPending()
                && ApiJson.parse(machine.files().bytes(FILE)) instanceof ObjectNode json) {
            operator.warn("a join was not finished: taking it back");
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

    /** Whether {@link #recover} has something to do. */
    public static boolean isPending(Machine machine) throws IOException {
        FormerState former = new FormerState(machine);
        return machine.files().exists(FILE) || former.isPending() || former.isHalfDiscarded();
    }

    /**
     * Ends a join, or a leave, that was broken off.
     *
     * @return whether that has made this node a member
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
            operator.warn("a join was broken off when this node was a member already: finishing it");
            journal.finish();
            return true;
        }
        operator.warn("a join was broken off: taking it back");
        journal.takeBack();
        return false;
    }

    /** Notes the request that takes back what the cluster does. */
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
                operator.warn("the cluster has not taken the join back: "
                        + Refusal.of(e).text()
                        + "\nIf its corosync.conf still has this node in three minutes, run 'pvecm delnode "
                        + machine.name() + "' there.");
            }
        }
        end(machine);
        operator.warn("this node is as it was; the same command can be run again");
    }

    /** Each step may be done twice. */
    void finish() throws IOException {
        String name = machine.name();
        Optional<Probation> probation = Probation.of(machine, name);
        if (probation.isPresent()) {
            if (probation.get().votes() > 1) {
                // The votes come in steps, and the cluster ends the probation if this node is away for long between
                // two.
                json.put("votes", probation.get().votes());
                store();
            }
            try (ConfChange change = ConfChange.begin(machine, operator)) {
                operator.tell("this node is a member everywhere, and gets its vote");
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
            operator.warn("they have not started; see 'systemctl status pvedaemon pveproxy'");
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
                operator.warn("the cluster has another guest " + Reception.guestId(file) + "; this node's is kept as "
                        + file + ".id-taken");
            }
        }
    }

    /** With what a kill in the middle of writing has left, for a login is in it. */
    private static void end(Machine machine) throws IOException {
        machine.files().discardUnfinished(FILE);
        machine.files().deleteIfExists(FILE);
    }

    private void store() throws IOException {
        machine.files().replace(FILE, json.toString(), "rw-------");
    }
}

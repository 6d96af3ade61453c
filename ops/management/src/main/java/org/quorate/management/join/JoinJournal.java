package org.quorate.management.join;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.conf.ListedNode;
import org.quorate.management.host.ConfChange;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.FileTrees;
import org.quorate.management.host.FormerState;
import org.quorate.management.host.Programs;
import org.quorate.management.host.ThisMachine;
import org.quorate.management.keys.Invitation;
import org.quorate.management.keys.NodeFiles;
import org.quorate.management.keys.SshKeys;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.peer.Peer;
import org.quorate.posix.file.DurableFile;

/**
 * A join in progress, on the joiner's disk. Until the node is a member it ends by being taken back, from then on by being finished: by the command
 * itself or, if that was killed, by whoever takes the {@link MachineLock} next.
 */
public final class JoinJournal {
    private static final Path FILE = ThisMachine.STATE.resolve("join.json");

    private static final int WRITABLE_SECONDS = 60;

    private final ObjectNode json;
    private final Operator operator;

    private JoinJournal(ObjectNode json, Operator operator) {
        this.json = json;
        this.operator = operator;
    }

    static JoinJournal begin(Peer peer, String user, boolean replaces, Operator operator) throws IOException {
        JoinJournal journal = new JoinJournal(
                ApiJson.object().put("user", user).put("replaces", replaces).set("peer", peer.save()), operator);
        journal.store();
        return journal;
    }

    /** Notes what is to outlive the tree, at the last moment: root's ssh keys and this node's guests. */
    void keepBelongings() throws IOException {
        json.put("keys", ApiJson.asText(SshKeys.authorized().getBytes(SurrogateEscape.CHARSET)));
        ObjectNode guests = json.putObject("guests");
        for (Path file : ownGuests()) {
            guests.put(file.toString(), ApiJson.asText(Files.readAllBytes(file)));
        }
        EtcPve.requireMount();
        store();
    }

    /** Takes back a join that cannot be finished, whose guests are in the former tree alone. Returns whether there was one. */
    public static boolean abandon(Operator operator) throws IOException {
        if (FormerState.isPending() && ApiJson.parse(FileTrees.bytes(FILE)) instanceof ObjectNode json) {
            operator.warn("a join was not finished: taking it back");
            new JoinJournal(json, operator).takeBack();
            return true;
        }
        FormerState.restore();
        end();
        return false;
    }

    static List<Path> ownGuests() throws IOException {
        return EtcPve.guests(EtcPve.NODES.resolve(ThisMachine.name()));
    }

    /** Whether {@link #recover} has something to do. */
    public static boolean isPending() {
        return Files.exists(FILE) || FormerState.isPending();
    }

    /**
     * Ends a join, or a leave, that was broken off.
     *
     * @return whether that has made this node a member
     */
    public static boolean recover(Operator operator) throws IOException {
        if (!(ApiJson.parse(FileTrees.bytes(FILE)) instanceof ObjectNode json)) {
            FormerState.restore();
            end();
            return false;
        }
        JoinJournal journal = new JoinJournal(json, operator);
        if (journal.isMember() && CatchUp.removal().isEmpty()) {
            Optional<Probation> probation = Probation.of(ThisMachine.name());
            if (probation.isPresent()) {
                probation.get().resume();
            }
            EtcPve.requireQuorum();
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
        EtcPve.awaitWritable(WRITABLE_SECONDS);
        FileTrees.replace(FILE, json.deepCopy().put("member", true).toString(), "rw-------");
        json.put("member", true);
    }

    void takeBack() throws IOException {
        FormerState.restore();
        CatchUp.forgetRemoval();
        if (json.has("undo_path")) {
            try {
                Peer.restore(json.path("peer"))
                        .call(
                                json.path("undo_method").asText(),
                                json.path("undo_path").asText(),
                                Map.of());
            } catch (IOException e) {
                operator.warn("the cluster has not taken the join back: "
                        + Refusal.of(e).text()
                        + "\nIf its corosync.conf still has this node in three minutes, run 'pvecm delnode "
                        + ThisMachine.name() + "' there.");
            }
        }
        end();
        operator.warn("this node is as it was; the same command can be run again");
    }

    /** Each step may be done twice. */
    void finish() throws IOException {
        String name = ThisMachine.name();
        Optional<Probation> probation = Probation.of(name);
        if (probation.isPresent()) {
            try (ConfChange change = ConfChange.begin(operator)) {
                operator.tell("this node is a member everywhere, and gets its vote");
                probation.get().promote(change);
            }
        }
        ListedNode self = EtcPve.conf().requiredNode(name);
        Invitation.spend(json.path("user").asText());
        SshKeys ssh = new SshKeys(operator);
        if (json.path("replaces").asBoolean()) {
            ssh.forget(self);
            Files.deleteIfExists(EtcPve.NODES.resolve(name).resolve("pve-ssl.key"));
        }
        ssh.permitRootLogin();
        NodeFiles.update(true, SurrogateEscape.decode(ApiJson.asBytes(json.path("keys"))), operator);
        importGuests();
        operator.tell("generated new node certificate, restart pveproxy and pvedaemon services");
        if (ThisMachine.hasPveproxy()
                && !Programs.succeeds("systemctl", "reload-or-restart", "pvedaemon", "pveproxy")) {
            operator.warn("they have not started; see 'systemctl status pvedaemon pveproxy'");
        }
        FormerState.discard();
        end();
        operator.tell("successfully added node '" + name + "' to cluster.");
    }

    private void importGuests() throws IOException {
        Set<String> taken =
                EtcPve.guests(EtcPve.NODES).stream().map(Reception::guestId).collect(Collectors.toSet());
        for (var guest : json.path("guests").properties()) {
            Path file = Path.of(guest.getKey());
            byte[] content = ApiJson.asBytes(guest.getValue());
            if (!taken.contains(Reception.guestId(file))) {
                EtcPve.write(file, content);
                operator.tell("imported " + file);
            } else if (!Arrays.equals(content, FileTrees.bytes(file))) {
                EtcPve.write(Path.of(file + ".id-taken"), content);
                operator.warn("the cluster has another guest " + Reception.guestId(file) + "; this node's is kept as "
                        + file + ".id-taken");
            }
        }
    }

    /** With what a kill in the middle of writing has left, for a login is in it. */
    private static void end() throws IOException {
        DurableFile.discardUnfinished(FILE);
        Files.deleteIfExists(FILE);
    }

    private void store() throws IOException {
        FileTrees.replace(FILE, json.toString(), "rw-------");
    }
}

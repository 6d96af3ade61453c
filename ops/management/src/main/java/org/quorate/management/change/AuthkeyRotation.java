package org.quorate.management.change;

import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.quorate.client.VoteInfo;
import org.quorate.host.StandardPaths;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.conf.ClusterConf;
import org.quorate.management.conf.ListedNode;
import org.quorate.management.host.ConfChange;
import org.quorate.management.host.Machine;
import org.quorate.management.host.MachineLock;
import org.quorate.management.keys.Secrets;
import org.quorate.management.keys.StagedAuthkey;
import org.quorate.management.peer.Fellows;
import org.quorate.management.spi.FileAccess;

/**
 * Implements {@code pvecm rotate authkey}, which replaces the key of a running cluster without a membership change.
 *
 * <p>Overwriting {@code authkey} on one node after another would partition the cluster at any reload or restart in between. The command
 * therefore stages the key in a second file on every node and switches to it with one version of corosync.conf. Then it overwrites the
 * unused {@code authkey} and switches back. The invariant is that each version of corosync.conf selects the same key on all nodes.
 *
 * <p>The key is sent over HTTPS and never through {@code /etc/pve}, whose traffic a holder of the old key can decrypt.
 */
public final class AuthkeyRotation {
    private final Machine machine;
    private final EveryNode everyNode;

    public AuthkeyRotation(Machine machine) {
        this.machine = machine;
        this.everyNode = new EveryNode(machine);
    }

    /** Rotates the key, or completes an interrupted rotation that any node has begun. */
    public void run(Operator operator) throws IOException {
        ClusterConf _ = machine.etcPve().requireCluster();
        try (FileAccess.Lock _ = MachineLock.take(machine, operator);
                ConfChange change = ConfChange.begin(machine, operator)) {
            ClusterConf conf = machine.etcPve().requireCluster();
            requireRotatable(conf);
            everyNode.requireOnline(conf);
            try {
                rotate(conf, change, operator);
            } catch (IOException e) {
                throw new Refusal(
                        Refusal.of(e).text()
                                + "\nThe rotation is not finished. Run 'pvecm rotate authkey' again when all nodes are online.");
            }
        }
        machine.logToCluster("rotated the authkey", operator);
        operator.tell("All nodes use the new authkey, and the old key is no longer accepted.");
        operator.tell("If the old key may have been misused, run 'pvecm rotate ca' next.");
    }

    private void requireRotatable(ClusterConf conf) throws IOException {
        if (!machine.configuration(conf).knet().crypto().isEnabled()) {
            throw new Refusal("this cluster does not use its authkey, because corosync.conf turns encryption off");
        }
        String keyFile = conf.totem("keyfile", StandardPaths.AUTHKEY.toString());
        boolean usesOwnFile = keyFile.equals(StandardPaths.AUTHKEY.toString()) || StagedAuthkey.isSelectedBy(conf);
        if (!usesOwnFile || !conf.totem("key", "").isEmpty()) {
            throw new Refusal("corosync.conf sets totem.key or totem.keyfile, but this command rotates only "
                    + StandardPaths.AUTHKEY + "; put the key there on every node, and remove the setting");
        }
        if (machine.ring().votes().flags().contains(VoteInfo.Flag.TWO_NODE)) {
            throw new Refusal("with two_node, a node that missed the change of the key would cause a split brain;"
                    + " remove two_node from corosync.conf during the rotation");
        }
    }

    private void rotate(ClusterConf conf, ConfChange change, Operator operator) throws IOException {
        boolean isResumed = StagedAuthkey.isSelectedBy(conf);
        byte[] key = isResumed
                ? machine.files().read(StagedAuthkey.FILE)
                : Secrets.random(machine.random(), StagedAuthkey.KEY_BYTES);
        if (isResumed) {
            operator.tell("continuing an interrupted rotation");
        } else {
            operator.tell("sending the new key to " + ListedNode.names(conf.nodes()));
            callAll(
                    conf.nodes(),
                    StagedAuthkey.STAGE_PATH,
                    Map.of("key", HexFormat.of().formatHex(key)));
            // A node that has failed meanwhile would miss the switch.
            everyNode.requireOnline(conf);
            operator.tell("switching all nodes to the new key");
            everyNode.requireOnline(change.publish(next -> next.setKeyFile(StagedAuthkey.FILE)));
        }
        operator.tell("writing the new key to " + StandardPaths.AUTHKEY + " on all nodes");
        callAll(conf.nodes(), StagedAuthkey.INSTALL_PATH, Map.of("sha256", Secrets.sha256(key)));
        everyNode.requireOnline(change.publish(next -> next.setKeyFile(null)));
    }

    private void callAll(List<ListedNode> nodes, String path, Map<String, String> parameters) throws IOException {
        for (ListedNode node : nodes) {
            try {
                new Fellows(machine).call(node, Fellows.QUESTION_SECONDS, "POST", path, parameters);
            } catch (IOException e) {
                Refusal refusal = Refusal.of(e);
                throw new Refusal(
                        refusal.kind() == Refusal.Kind.UNKNOWN_REQUEST
                                ? "node '" + node.name() + "' cannot rotate its key; upgrade Quorate there"
                                : "node '" + node.name() + "' did not store the key: " + refusal.text());
            }
        }
    }
}

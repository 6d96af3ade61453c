package org.quorate.management.change;

import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.quorate.client.VoteInfo;
import org.quorate.host.StandardPaths;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.conf.NodelistEntry;
import org.quorate.management.host.CorosyncConfTransaction;
import org.quorate.management.host.LocalOperationLock;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.keys.ClusterCertificates;
import org.quorate.management.keys.Secrets;
import org.quorate.management.keys.StagedAuthkey;
import org.quorate.management.peer.PeerClient;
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
    private final ManagedHost managedHost;
    private final ConfigRolloutVerifier configRolloutVerifier;

    public AuthkeyRotation(ManagedHost managedHost) {
        this.managedHost = managedHost;
        this.configRolloutVerifier = new ConfigRolloutVerifier(managedHost);
    }

    /** Rotates the key. It first completes an interrupted rotation that any node has begun. */
    public void run(OperatorConsole operator) throws IOException {
        EditableCorosyncConf _ = managedHost.etcPve().requireCluster();
        try (FileAccess.Lock _ = LocalOperationLock.take(managedHost, operator);
                CorosyncConfTransaction change = CorosyncConfTransaction.begin(managedHost, operator)) {
            EditableCorosyncConf conf = managedHost.etcPve().requireCluster();
            requireRotatable(conf);
            configRolloutVerifier.requireOnline(conf);
            try {
                if (StagedAuthkey.isSelectedBy(conf)) {
                    // A node that was removed since the interruption may have this key, so a fresh rotation follows.
                    operator.print("completing an interrupted rotation");
                    install(conf, managedHost.files().read(StagedAuthkey.FILE), change, operator);
                }
                rotate(managedHost.etcPve().requireCluster(), change, operator);
                // The ticket key was replicated under the old authkey, and a login is enough to obtain the new one.
                new ClusterCertificates(managedHost).revokeLogins(operator);
            } catch (IOException e) {
                throw new OperationException(
                        OperationException.of(e).text()
                                + "\nThe rotation is not finished. Run 'pvecm rotate authkey' again when all nodes are online.");
            }
        }
        managedHost.logToCluster("rotated the authkey", operator);
        operator.print("All nodes use the new authkey, and the old key is no longer accepted.");
        operator.print("All logins and join tokens are revoked.");
        operator.print("If the old key may have been misused, run 'pvecm rotate ca' next.");
    }

    private void requireRotatable(EditableCorosyncConf conf) throws IOException {
        if (!managedHost.configuration(conf).knet().crypto().isEnabled()) {
            throw new OperationException(
                    "this cluster does not use its authkey, because corosync.conf turns encryption off");
        }
        String keyFile = conf.totem("keyfile", StandardPaths.AUTHKEY.toString());
        boolean usesOwnFile = keyFile.equals(StandardPaths.AUTHKEY.toString()) || StagedAuthkey.isSelectedBy(conf);
        if (!usesOwnFile || !conf.totem("key", "").isEmpty()) {
            throw new OperationException("corosync.conf sets totem.key or totem.keyfile, but this command rotates only "
                    + StandardPaths.AUTHKEY + "; put the key there on every node, and remove the setting");
        }
        if (managedHost.ring().votes().flags().contains(VoteInfo.Flag.TWO_NODE)) {
            throw new OperationException(
                    "with two_node, a node that missed the change of the key would cause a split brain;"
                            + " remove two_node from corosync.conf during the rotation");
        }
    }

    private void rotate(EditableCorosyncConf conf, CorosyncConfTransaction change, OperatorConsole operator)
            throws IOException {
        byte[] key = Secrets.random(managedHost.random(), StagedAuthkey.KEY_BYTES);
        operator.print("sending the new key to " + NodelistEntry.names(conf.nodes()));
        callAll(
                conf.nodes(),
                StagedAuthkey.STAGE_PATH,
                Map.of("key", HexFormat.of().formatHex(key)));
        // A node that has failed meanwhile would miss the switch.
        configRolloutVerifier.requireOnline(conf);
        operator.print("switching all nodes to the new key");
        configRolloutVerifier.requireOnline(change.publish(next -> next.setKeyFile(StagedAuthkey.FILE)));
        install(conf, key, change, operator);
    }

    private void install(
            EditableCorosyncConf conf, byte[] key, CorosyncConfTransaction change, OperatorConsole operator)
            throws IOException {
        operator.print("writing the new key to " + StandardPaths.AUTHKEY + " on all nodes");
        callAll(conf.nodes(), StagedAuthkey.INSTALL_PATH, Map.of("sha256", Secrets.sha256(key)));
        configRolloutVerifier.requireOnline(change.publish(next -> next.setKeyFile(null)));
    }

    private void callAll(List<NodelistEntry> nodes, String path, Map<String, String> parameters) throws IOException {
        for (NodelistEntry node : nodes) {
            try {
                new PeerClient(managedHost).call(node, PeerClient.QUESTION_SECONDS, "POST", path, parameters);
            } catch (IOException e) {
                OperationException exception = OperationException.of(e);
                throw new OperationException(
                        exception.kind() == OperationException.Kind.UNKNOWN_REQUEST
                                ? "node '" + node.name() + "' cannot rotate its key; upgrade Quorate there"
                                : "node '" + node.name() + "' did not store the key: " + exception.text());
            }
        }
    }
}

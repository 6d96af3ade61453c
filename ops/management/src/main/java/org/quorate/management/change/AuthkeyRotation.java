package org.quorate.management.change;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.quorate.host.StandardPaths;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.conf.NodelistEntry;
import org.quorate.management.host.CorosyncConfTransaction;
import org.quorate.management.host.LocalOperationLock;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.keys.AuthkeyRotationPhase;
import org.quorate.management.keys.ClusterCertificates;
import org.quorate.management.keys.Secrets;
import org.quorate.management.keys.StagedAuthkey;
import org.quorate.management.peer.PeerApiClient;
import org.quorate.management.rolling.state.RollingFile;
import org.quorate.management.spi.FileAccess;

/**
 * Implements {@code pvecm rotate authkey}, which replaces the key of a running cluster without a membership change.
 *
 * <p>Overwriting {@code authkey} on one node after another would partition the cluster at any reload or restart in between. The command
 * therefore stages the key in a second file, and takes the cluster through the {@link AuthkeyRotationPhase}s. It publishes a phase only when
 * all nodes run with the previous one. The invariant is that every node accepts the key that any other node sends with, both as they run
 * and as they would start from their disks.
 *
 * <p>The key is sent over HTTPS and never through {@code /etc/pve}, whose traffic a holder of the old key can decrypt.
 */
public final class AuthkeyRotation {
    private final ManagedHost managedHost;
    private final ConfigRolloutVerifier configRolloutVerifier;
    private boolean hasPublished;

    public AuthkeyRotation(ManagedHost managedHost) {
        this.managedHost = managedHost;
        this.configRolloutVerifier = new ConfigRolloutVerifier(managedHost);
    }

    /** Rotates the key. It first completes an interrupted rotation that any node has begun. */
    public void run(OperatorConsole operator) throws IOException {
        EditableCorosyncConf _ = managedHost.etcPve().requireCluster();
        try (FileAccess.Lock _ = LocalOperationLock.take(managedHost, operator);
                CorosyncConfTransaction change = CorosyncConfTransaction.begin(managedHost, operator)) {
            RollingFile.requireNone(managedHost);
            EditableCorosyncConf conf = managedHost.etcPve().requireCluster();
            requireRotatable(conf);
            configRolloutVerifier.requireMembers(conf);
            reloadInterruptedPhase(conf, change);
            configRolloutVerifier.requireOnline(managedHost.etcPve().requireCluster());
            try {
                endInterruptedRotation(conf, change, operator);
                rotate(conf.nodes(), change, operator);
                // The ticket key was replicated under the old authkey, and a login is enough to obtain the new one.
                new ClusterCertificates(managedHost).revokeLogins(operator);
            } catch (IOException e) {
                throw new OperationException(OperationException.of(e).text() + '\n' + nextStep());
            }
        }
        managedHost.logToCluster("rotated the authkey", operator);
        operator.print("All nodes use the new authkey, and the old key is no longer accepted.");
        operator.print("All logins and join tokens are revoked.");
        operator.print("If the old key may have been misused, run 'pvecm rotate ca' next.");
    }

    private String nextStep() {
        return hasPublished
                ? "The rotation is not finished. Correct the problem, and run 'pvecm rotate authkey' again."
                : "This command has not changed the key. Correct the problem, and run 'pvecm rotate authkey' again.";
    }

    private void requireRotatable(EditableCorosyncConf conf) throws IOException {
        if (!managedHost.configuration(conf).knet().crypto().isEnabled()) {
            throw new OperationException(
                    "this cluster does not use its authkey, because corosync.conf turns encryption off");
        }
        if (AuthkeyRotationPhase.hasCustomKey(conf)) {
            throw new OperationException(
                    "corosync.conf sets totem.key, totem.keyfile or totem.secondary_keyfile, but this command rotates only "
                            + StandardPaths.AUTHKEY + "; put the key there on every node, and remove the setting");
        }
    }

    /** Only the node that writes corosync.conf makes the cluster reload. If it failed in between, the phase is published again. */
    private void reloadInterruptedPhase(EditableCorosyncConf conf, CorosyncConfTransaction change) throws IOException {
        boolean isInRotation = AuthkeyRotationPhase.of(conf) != AuthkeyRotationPhase.NONE;
        boolean isLoaded = true;
        for (NodelistEntry node : conf.nodes()) {
            JsonNode report = configRolloutVerifier.reportOf(node);
            isInRotation |= report.has(ConfigRolloutVerifier.SECONDARY_KEY);
            isLoaded &= report.path("config_version").asLong() == conf.version();
        }
        if (isInRotation && !isLoaded) {
            enter(AuthkeyRotationPhase.of(conf), change);
        }
    }

    /** A node that was removed since the interruption may have the staged key, so a fresh rotation must follow. */
    private void endInterruptedRotation(
            EditableCorosyncConf conf, CorosyncConfTransaction change, OperatorConsole operator) throws IOException {
        AuthkeyRotationPhase phase = AuthkeyRotationPhase.of(conf);
        if (phase == AuthkeyRotationPhase.ACCEPTING) {
            operator.print("rolling back an interrupted rotation");
            enter(AuthkeyRotationPhase.NONE, change);
        } else if (phase == AuthkeyRotationPhase.SENDING) {
            operator.print("completing an interrupted rotation");
            install(conf.nodes(), managedHost.files().read(StagedAuthkey.FILE), change, operator);
        }
    }

    private void rotate(List<NodelistEntry> nodes, CorosyncConfTransaction change, OperatorConsole operator)
            throws IOException {
        byte[] key = Secrets.random(managedHost.random(), StagedAuthkey.KEY_BYTES);
        Map<String, String> staged = Map.of("key", HexFormat.of().formatHex(key));
        operator.print("sending the new key to " + NodelistEntry.names(nodes));
        callAll(nodes, StagedAuthkey.STAGE_PATH, staged);
        operator.print("making all nodes accept the new key");
        enter(AuthkeyRotationPhase.ACCEPTING, change);
        // The staged key can no longer change, so the same request now verifies it.
        callAll(nodes, StagedAuthkey.STAGE_PATH, staged);
        for (NodelistEntry node : nodes) {
            if (!configRolloutVerifier.reportOf(node).has(ConfigRolloutVerifier.SECONDARY_KEY)) {
                enter(AuthkeyRotationPhase.NONE, change);
                throw new OperationException("corosync on node '" + node.name()
                        + "' cannot accept two keys; upgrade Quorate there, and restart corosync");
            }
        }
        operator.print("switching all nodes to the new key");
        enter(AuthkeyRotationPhase.SENDING, change);
        install(nodes, key, change, operator);
    }

    private void install(
            List<NodelistEntry> nodes, byte[] key, CorosyncConfTransaction change, OperatorConsole operator)
            throws IOException {
        operator.print("writing the new key to " + StandardPaths.AUTHKEY + " on all nodes");
        callAll(nodes, StagedAuthkey.INSTALL_PATH, Map.of("sha256", Secrets.sha256(key)));
        enter(AuthkeyRotationPhase.NONE, change);
    }

    /** Publishes a phase, and waits until all nodes run with it. */
    private void enter(AuthkeyRotationPhase phase, CorosyncConfTransaction change) throws IOException {
        hasPublished = true;
        configRolloutVerifier.requireOnline(change.publish(phase::applyTo));
    }

    private void callAll(List<NodelistEntry> nodes, String path, Map<String, String> parameters) throws IOException {
        for (NodelistEntry node : nodes) {
            try {
                new PeerApiClient(managedHost).call(node, PeerApiClient.QUESTION_SECONDS, "POST", path, parameters);
            } catch (IOException e) {
                throw new OperationException("node '" + node.name() + "' did not store the key: "
                        + OperationException.of(e).text());
            }
        }
    }
}

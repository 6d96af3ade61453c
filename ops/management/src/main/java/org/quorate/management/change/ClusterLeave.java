package org.quorate.management.change;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.ha.config.ResourceSecrets;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.store.ConfigurationReader;
import org.quorate.ha.store.PveStore;
import org.quorate.host.StandardPaths;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.conf.NodelistEntry;
import org.quorate.management.ha.HaManagerUnits;
import org.quorate.management.ha.HaNodeReferences;
import org.quorate.management.ha.HaPreconditions;
import org.quorate.management.host.DlmLockspaces;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.JoinBackup;
import org.quorate.management.host.LocalOperationLock;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.host.QuorateNodes;
import org.quorate.management.join.JoinRecoveryLog;
import org.quorate.management.join.PendingJoin;
import org.quorate.management.join.StartupConfigFetcher;
import org.quorate.management.keys.ClusterCertificates;
import org.quorate.management.keys.InheritedSshKeys;
import org.quorate.management.keys.JoinToken;
import org.quorate.management.keys.NodeFileGenerator;
import org.quorate.management.keys.SshKeys;
import org.quorate.management.peer.PeerApiClient;
import org.quorate.management.rolling.state.RollingFile;
import org.quorate.management.spi.FileAccess;
import org.quorate.management.spi.PeerApi;

/**
 * Implements {@code pvecm leave}, which automates the manual procedure of spec 70 §7.5. The node gets a new
 * {@code /etc/pve} with its own files and the cluster-wide ones.
 */
public final class ClusterLeave {
    private final ManagedHost managedHost;
    private final FileAccess files;
    private final EtcPve etcPve;
    private final JoinBackup joinBackup;

    public ClusterLeave(ManagedHost managedHost) {
        this.managedHost = managedHost;
        this.joinBackup = new JoinBackup(managedHost);
        this.files = managedHost.files();
        this.etcPve = managedHost.etcPve();
    }

    public void run(boolean isConfirmed, OperatorConsole operator) throws IOException {
        if (!etcPve.isInCluster()
                && !files.exists(StandardPaths.AUTHKEY)
                && !files.exists(StandardPaths.COROSYNC_CONF)) {
            operator.print("this node is not in a cluster");
            return;
        }
        DlmLockspaces.requireNone(managedHost);
        if (!isConfirmed
                && !operator.confirms(
                        "This node will become standalone. It must stop using any storage that the cluster uses.\nLeave the cluster (yes/no)? ")) {
            throw new OperationException("nothing was changed; answer 'yes', or pass --yes");
        }
        try (FileAccess.Lock _ = LocalOperationLock.take(managedHost, operator)) {
            if (JoinRecoveryLog.abandon(managedHost, operator)) {
                return;
            }
            String name = managedHost.name();
            EditableCorosyncConf conf = etcPve.conf();
            RollingFile.requireNone(managedHost);
            new HaPreconditions(managedHost).requireNoLocalServices();
            HaManagerUnits manager = new HaManagerUnits(managedHost);
            manager.stop(operator);
            // The files are read before the cluster archives this node's directory.
            Map<Path, byte[]> kept = keptFiles(name);
            boolean isRemoved = new StartupConfigFetcher(managedHost).removal().isPresent()
                    || conf.nodes().size() <= 1
                    || askForRemoval(conf, name, operator);
            // Guests may have migrated in the meantime, and no guest may end up on both sides.
            kept.keySet().removeIf(EtcPve::isGuest);
            kept.putAll(keptFiles(name));
            for (Path guest : new HaNodeReferences(managedHost, operator).managedGuests(name)) {
                if (kept.remove(guest) != null) {
                    operator.warn(guest + " stays with the cluster, whose HA manager recovers that guest");
                }
            }
            new InheritedSshKeys(managedHost).record();
            new SshKeys(managedHost).unshareKnownHosts();
            new QdeviceCertificateSync(managedHost).switchOff();
            restartStandalone(kept, conf, operator);
            new StartupConfigFetcher(managedHost).forgetRemoval();
            // The manager unblocks the units that it has managed, and then exits.
            manager.resume();
            operator.print("node '" + name + "' is now standalone"
                    + (isRemoved
                            ? ""
                            : "; if the cluster still lists it, run 'pvecm delnode " + name + "' on a cluster node"));
        }
    }

    private boolean askForRemoval(EditableCorosyncConf conf, String name, OperatorConsole operator) throws IOException {
        if (!etcPve.isQuorate() || !managedHost.ring().isRunning()) {
            return false;
        }
        List<NodelistEntry> absent = managedHost.ring().absent(conf);
        NodelistEntry other = conf.nodes().stream()
                .filter(node -> !absent.contains(node) && !node.name().equals(name))
                .findFirst()
                .orElse(null);
        if (other != null) {
            operator.print("asking node '" + other.name() + "' to remove this node");
            try {
                new PeerApiClient(managedHost)
                        .call(
                                other,
                                Math.max(PeerApi.CHANGE_SECONDS, 3 * managedHost.ringSeconds()),
                                "DELETE",
                                "/cluster/config/nodes/" + name,
                                Map.of());
            } catch (IOException e) {
                throw new OperationException(OperationException.of(e).text() + "\nRun 'pvecm delnode " + name
                        + "' on another node, then this command again.");
            }
        }
        return other != null;
    }

    private void restartStandalone(Map<Path, byte[]> kept, EditableCorosyncConf former, OperatorConsole operator)
            throws IOException {
        try {
            joinBackup.setAside(operator);
            joinBackup.startServices();
            for (var file : kept.entrySet()) {
                etcPve.write(file.getKey(), file.getValue());
            }
            for (NodelistEntry node : former.nodes()) {
                if (!node.name().equals(managedHost.name())) {
                    new SshKeys(managedHost).forget(node, operator);
                }
            }
            new NodeFileGenerator(managedHost).update(true, "", operator);
            etcPve.sync();
        } catch (IOException | RuntimeException e) {
            managedHost.threads().clearInterrupt();
            joinBackup.restore();
            throw e;
        }
        joinBackup.discard();
    }

    private Map<Path, byte[]> keptFiles(String name) throws IOException {
        List<Path> dropped = new ArrayList<>(ClusterCertificates.OF_THE_CLUSTER);
        Path own = EtcPve.NODES.resolve(name);
        dropped.addAll(List.of(
                JoinToken.DIRECTORY,
                JoinToken.KEYS,
                EtcPve.ROOT.resolve(QuorateNodes.PATH),
                PendingJoin.FILE,
                QdeviceCertificateSync.SHARED,
                EtcPve.ALERT_TARGETS,
                // pmxcfs generates another one when it starts standalone.
                EtcPve.CLUSTER_ID,
                EtcPve.PRIVATE.resolve("lock"),
                EtcPve.PRIVATE.resolve("removed-nodes"),
                EtcPve.ROOT.resolve("ha"),
                EtcPve.ROOT.resolve(PveStore.LEASE_KEY),
                EtcPve.ROOT.resolve(ResourceSecrets.DIRECTORY),
                EtcPve.ROOT.resolve(PveStore.lrmStatusPath(name)),
                EtcPve.ROOT.resolve(SectionFormat.FENCE_DEVICES.path()),
                EtcPve.ROOT.resolve(ConfigurationReader.lastGoodPath(SectionFormat.FENCE_DEVICES.path())),
                own.resolve("pve-ssl.key")));
        Map<Path, byte[]> kept = new TreeMap<>();
        for (Path file : files.filesBelow(EtcPve.ROOT)) {
            boolean isGeneratedOrConf = EtcPve.ROOT
                    .relativize(file)
                    .toString()
                    .matches("\\.(debug|vmlist|members|rrd|version|clusterlog)|corosync\\.conf.*");
            if (!isGeneratedOrConf
                    && dropped.stream().noneMatch(file::startsWith)
                    && (file.startsWith(own) || !file.startsWith(EtcPve.NODES))) {
                kept.put(file, files.read(file));
            }
        }
        etcPve.requireMount();
        return kept;
    }
}

package org.quorate.management.change;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.host.StandardPaths;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.conf.ClusterConf;
import org.quorate.management.conf.ListedNode;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.FormerState;
import org.quorate.management.host.Machine;
import org.quorate.management.host.MachineLock;
import org.quorate.management.join.CatchUp;
import org.quorate.management.join.JoinJournal;
import org.quorate.management.join.Probation;
import org.quorate.management.keys.Certificates;
import org.quorate.management.keys.Invitation;
import org.quorate.management.keys.NodeFiles;
import org.quorate.management.keys.SshKeys;
import org.quorate.management.peer.Fellows;
import org.quorate.management.spi.FileAccess;
import org.quorate.management.spi.Peer;

/**
 * Implements {@code pvecm leave}, which automates the manual procedure of spec 70 §7.5. The node gets a new
 * {@code /etc/pve} with its own files and the cluster-wide ones.
 */
public final class Leaving {
    private final Machine machine;
    private final FileAccess files;
    private final EtcPve etcPve;
    private final FormerState formerState;

    public Leaving(Machine machine) {
        this.machine = machine;
        this.formerState = new FormerState(machine);
        this.files = machine.files();
        this.etcPve = machine.etcPve();
    }

    public void run(boolean isConfirmed, Operator operator) throws IOException {
        if (!etcPve.isInCluster()
                && !files.exists(StandardPaths.AUTHKEY)
                && !files.exists(StandardPaths.COROSYNC_CONF)) {
            operator.tell("this node is not in a cluster");
            return;
        }
        if (!isConfirmed
                && !operator.confirms(
                        "This node will become standalone. It must stop using any storage that the cluster uses.\nLeave the cluster (yes/no)? ")) {
            throw new Refusal("nothing was changed; answer 'yes', or pass --yes");
        }
        try (FileAccess.Lock _ = MachineLock.take(machine, operator)) {
            if (JoinJournal.abandon(machine, operator)) {
                return;
            }
            String name = machine.name();
            ClusterConf conf = etcPve.conf();
            // The files are read before the cluster archives this node's directory.
            Map<Path, byte[]> kept = keptFiles(name);
            boolean isRemoved = new CatchUp(machine).removal().isPresent()
                    || conf.nodes().size() <= 1
                    || askForRemoval(conf, name, operator);
            // Guests may have migrated in the meantime, and no guest may end up on both sides.
            kept.keySet().removeIf(EtcPve::isGuest);
            kept.putAll(keptFiles(name));
            new SshKeys(machine).unshareKnownHosts();
            new DeviceShare(machine).switchOff();
            beginAnew(kept, conf, operator);
            new CatchUp(machine).forgetRemoval();
            operator.tell("node '" + name + "' is now standalone"
                    + (isRemoved
                            ? ""
                            : "; if the cluster still lists it, run 'pvecm delnode " + name + "' on a cluster node"));
        }
    }

    private boolean askForRemoval(ClusterConf conf, String name, Operator operator) throws IOException {
        if (!etcPve.isQuorate() || !machine.ring().isRunning()) {
            return false;
        }
        List<ListedNode> absent = machine.ring().absent(conf);
        ListedNode other = conf.nodes().stream()
                .filter(node -> !absent.contains(node) && !node.name().equals(name))
                .findFirst()
                .orElse(null);
        if (other != null) {
            operator.tell("asking node '" + other.name() + "' to remove this node");
            try {
                new Fellows(machine)
                        .call(other, Peer.CHANGE_SECONDS, "DELETE", "/cluster/config/nodes/" + name, Map.of());
            } catch (IOException e) {
                throw new Refusal(Refusal.of(e).text() + "\nRun 'pvecm delnode " + name
                        + "' on another node, then this command again.");
            }
        }
        return other != null;
    }

    private void beginAnew(Map<Path, byte[]> kept, ClusterConf former, Operator operator) throws IOException {
        try {
            formerState.setAside(operator);
            formerState.startServices();
            for (var file : kept.entrySet()) {
                etcPve.write(file.getKey(), file.getValue());
            }
            for (ListedNode node : former.nodes()) {
                if (!node.name().equals(machine.name())) {
                    new SshKeys(machine).forget(node, operator);
                }
            }
            new NodeFiles(machine).update(true, "", operator);
        } catch (IOException | RuntimeException e) {
            machine.threads().clearInterrupt();
            formerState.restore();
            throw e;
        }
        formerState.discard();
    }

    private Map<Path, byte[]> keptFiles(String name) throws IOException {
        List<Path> dropped = new ArrayList<>(Certificates.OF_THE_CLUSTER);
        Path own = EtcPve.NODES.resolve(name);
        dropped.addAll(List.of(
                Invitation.DIRECTORY,
                Probation.FILE,
                DeviceShare.SHARED,
                EtcPve.PRIVATE.resolve("lock"),
                EtcPve.PRIVATE.resolve("removed-nodes"),
                EtcPve.ROOT.resolve("ha"),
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

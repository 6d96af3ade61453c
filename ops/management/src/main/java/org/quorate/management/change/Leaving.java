package org.quorate.management.change;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.conf.ClusterConf;
import org.quorate.management.conf.ListedNode;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.FileTrees;
import org.quorate.management.host.FormerState;
import org.quorate.management.host.MachineLock;
import org.quorate.management.host.RingEngine;
import org.quorate.management.host.ThisMachine;
import org.quorate.management.join.CatchUp;
import org.quorate.management.join.JoinJournal;
import org.quorate.management.join.Probation;
import org.quorate.management.keys.Certificates;
import org.quorate.management.keys.Invitation;
import org.quorate.management.keys.NodeFiles;
import org.quorate.management.keys.SshKeys;
import org.quorate.management.peer.Fellows;
import org.quorate.management.peer.HttpsPeer;
import org.quorate.posix.file.ExclusiveLock;

/** {@code pvecm leave}: in one command what spec 70 §7.5 does by hand. The node gets a new tree with what was its own or everybody's. */
public final class Leaving {
    private Leaving() {}

    public static void run(boolean isConfirmed, Operator operator) throws IOException {
        if (!EtcPve.isInCluster() && !Files.exists(ThisMachine.AUTHKEY) && !Files.exists(ThisMachine.COROSYNC_CONF)) {
            operator.tell("this node is in no cluster");
            return;
        }
        if (!isConfirmed
                && !operator.confirms(
                        "This node will be on its own. It must not go on using storage that the cluster uses.\nLeave the cluster (yes/no)? ")) {
            throw new Refusal("nothing was changed; answer 'yes', or give --yes");
        }
        try (ExclusiveLock _ = MachineLock.take(operator)) {
            if (JoinJournal.abandon(operator)) {
                return;
            }
            String name = ThisMachine.name();
            ClusterConf conf = EtcPve.conf();
            // before the cluster archives this node's directory
            Map<Path, byte[]> kept = keptFiles(name);
            boolean isRemoved =
                    CatchUp.removal().isPresent() || conf.nodes().size() <= 1 || askForRemoval(conf, name, operator);
            // guests may have come and gone meanwhile, and none must be on both sides
            kept.keySet().removeIf(EtcPve::isGuest);
            kept.putAll(keptFiles(name));
            SshKeys.unshareKnownHosts();
            DeviceShare.switchOff();
            beginAnew(kept, conf, operator);
            CatchUp.forgetRemoval();
            operator.tell("node '" + name + "' is on its own"
                    + (isRemoved ? "" : "; if the cluster still lists it, run 'pvecm delnode " + name + "' there"));
        }
    }

    private static boolean askForRemoval(ClusterConf conf, String name, Operator operator) throws IOException {
        if (!EtcPve.isQuorate() || !RingEngine.isRunning()) {
            return false;
        }
        List<ListedNode> absent = RingEngine.absent(conf);
        ListedNode other = conf.nodes().stream()
                .filter(node -> !absent.contains(node) && !node.name().equals(name))
                .findFirst()
                .orElse(null);
        if (other != null) {
            operator.tell("asking node '" + other.name() + "' to remove this node");
            try {
                Fellows.call(other, HttpsPeer.CHANGE_SECONDS, "DELETE", "/cluster/config/nodes/" + name, Map.of());
            } catch (IOException e) {
                throw new Refusal(Refusal.of(e).text() + "\nRun 'pvecm delnode " + name
                        + "' on another node, then this command again.");
            }
        }
        return other != null;
    }

    private static void beginAnew(Map<Path, byte[]> kept, ClusterConf former, Operator operator) throws IOException {
        try {
            FormerState.setAside(operator);
            FormerState.startServices();
            for (var file : kept.entrySet()) {
                EtcPve.write(file.getKey(), file.getValue());
            }
            for (ListedNode node : former.nodes()) {
                if (!node.name().equals(ThisMachine.name())) {
                    new SshKeys(operator).forget(node);
                }
            }
            NodeFiles.update(true, "", operator);
        } catch (IOException | RuntimeException e) {
            boolean _ = Thread.interrupted();
            FormerState.restore();
            throw e;
        }
        FormerState.discard();
    }

    private static Map<Path, byte[]> keptFiles(String name) throws IOException {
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
        for (Path file : FileTrees.files(EtcPve.ROOT)) {
            boolean isGeneratedOrConf = EtcPve.ROOT
                    .relativize(file)
                    .toString()
                    .matches("\\.(debug|vmlist|members|rrd|version|clusterlog)|corosync\\.conf.*");
            if (!isGeneratedOrConf
                    && dropped.stream().noneMatch(file::startsWith)
                    && (file.startsWith(own) || !file.startsWith(EtcPve.NODES))) {
                kept.put(file, Files.readAllBytes(file));
            }
        }
        EtcPve.requireMount();
        return kept;
    }
}

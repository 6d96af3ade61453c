package org.quorate.simulation.ha;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.base.VoteTenure;
import org.quorate.base.VotequorumFlag;
import org.quorate.clusterfs.tree.GuestType;
import org.quorate.engine.QuorumView;
import org.quorate.ha.HaException;
import org.quorate.ha.lease.Roster;
import org.quorate.ha.spi.ClusterView;
import org.quorate.ha.spi.LoadFigures;
import org.quorate.ha.spi.VoteStatus;
import org.quorate.ha.status.QuorumRelaxation;
import org.quorate.services.votequorum.VotequorumInfo;
import org.quorate.simulation.SimulatedNode;
import org.quorate.simulation.files.SimulatedPmxcfsProcess;

/** What a daemon learns from the file system and the cluster daemon of its machine. */
final class SimulatedClusterView implements ClusterView {
    private final HaSimulation all;
    private final HaMachine machine;
    private final SimulatedMount mount;
    private final String name;
    private SortedMap<String, Boolean> members = Collections.emptySortedMap();
    private Map<String, String> guestHomes = Map.of();

    SimulatedClusterView(HaSimulation all, HaMachine machine, SimulatedMount mount) {
        this.all = all;
        this.machine = machine;
        this.mount = mount;
        name = machine.name();
    }

    @Override
    public String localNode() {
        return name;
    }

    @Override
    public void refresh() {
        SimulatedPmxcfsProcess process = mount.enter(CallKind.CALL);
        if (!name.equals(machine.name())) {
            throw new HaException("the cluster file system calls this node '" + machine.name() + "'");
        }
        SortedMap<String, Boolean> present = new TreeMap<>();
        Set<Integer> online = process.memberNodes();
        for (Roster.Member each : all.configurations().localOf(machine).roster().members()) {
            present.put(each.name(), online.contains(each.id()));
        }
        members = present;

        Map<String, String> homes = new TreeMap<>();
        mount.enter(CallKind.CALL)
                .tree()
                .guests()
                .guests()
                .forEach(guest ->
                        homes.put((guest.type() == GuestType.LXC ? "ct:" : "vm:") + guest.vmid(), guest.node()));
        guestHomes = homes;
    }

    @Override
    public boolean isQuorate() {
        try {
            return mount.enter(CallKind.CALL).isQuorate();
        } catch (HaException notMounted) {
            return false;
        }
    }

    @Override
    public SortedMap<String, Boolean> members() {
        return members;
    }

    @Override
    public Map<String, String> guestHomes() {
        return guestHomes;
    }

    @Override
    public VoteStatus votes() {
        all.threads().current().enter(CallKind.CALL);
        SimulatedNode node = machine.node();
        QuorumView quorum = node.isRunning() && !node.isPaused() ? node.node().quorumStatus() : null;
        VotequorumInfo votes = quorum == null ? null : quorum.votes();
        if (votes == null) {
            throw new HaException("the cluster daemon does not answer");
        }
        CorosyncConf conf = all.configurations().sharedOf(machine);
        long configured = conf.votes();
        long cast = votes.has(VotequorumFlag.QDEVICE_CAST_VOTE) ? votes.qdeviceVotes() : 0;
        long counted = conf.hasDevice() ? cast : 0;
        return new VoteStatus(
                configured,
                Math.min(configured, votes.totalVotes() - cast + counted),
                relaxation(votes, configured),
                counted,
                all.devices().map(devices -> devices.tenureOf(node.nodeId())).orElse(VoteTenure.NONE));
    }

    @Override
    public Optional<Roster> roster() {
        mount.enter(CallKind.CALL);
        return Optional.of(all.configurations().sharedOf(machine))
                .filter(CorosyncConf::allowsLeases)
                .map(CorosyncConf::roster);
    }

    private static QuorumRelaxation relaxation(VotequorumInfo votes, long configured) {
        if (votes.has(VotequorumFlag.TWO_NODE)) {
            return QuorumRelaxation.TWO_NODE;
        }
        if (votes.has(VotequorumFlag.LAST_MAN_STANDING)) {
            return QuorumRelaxation.LAST_MAN_STANDING;
        }
        if (votes.has(VotequorumFlag.ALLOW_DOWNSCALE)) {
            return QuorumRelaxation.ALLOW_DOWNSCALE;
        }
        return 2L * votes.quorum() <= configured ? QuorumRelaxation.LOWERED_EXPECTED_VOTES : QuorumRelaxation.NONE;
    }

    @Override
    public Optional<String> version(String node) {
        return Optional.empty();
    }

    @Override
    public LoadFigures loadFigures(String scheduler) {
        return LoadFigures.NONE;
    }
}

package org.quorate.simulation.lease;

import static org.quorate.ha.lease.LeaseTimes.DEFAULT_FAILOVER_SECONDS;

import java.util.ArrayList;
import java.util.List;

/**
 * The faults of one run. They aim at one node, because faults that are spread evenly hardly ever meet in a worst case. The victim first
 * loses all peers but its friends, so that its lease depends on those. Then a few more faults surround the loss of the friends.
 */
final class Faults {
    private enum Kind {
        RESTART_FRIENDS,
        UPGRADE_FRIENDS,
        REBOOT_FRIEND,
        SWAP_FRIENDS,
        UPGRADE_VICTIM,
        UPGRADE_WITH_OTHER_TIME,
        RESTART_VICTIM,
        REBOOT_VICTIM,
        SHORTEN_FAILOVER,
        LENGTHEN_FAILOVER,
        PAUSE_GUARD,
        KILL_GUARD,
        PAUSE_LRM,
        RESTART_LRM,
        PAUSE_MASTER,
        CHANGE_MASTER,
        WITHDRAW_REQUEST,
        DELAY_LINKS,
        REPLAY_OLDEST,
        CUT_LINK,
        ECHO,
        RELEASE,
        SICKEN_VICTIM,
        OUTAGE
    }

    /** Faults that only do harm together, and so are drawn together. */
    private static final List<List<Kind>> COMBINATIONS = List.of(
            List.of(Kind.SHORTEN_FAILOVER, Kind.UPGRADE_FRIENDS),
            List.of(Kind.UPGRADE_VICTIM, Kind.UPGRADE_FRIENDS),
            List.of(Kind.UPGRADE_VICTIM, Kind.RESTART_LRM),
            List.of(Kind.RESTART_VICTIM, Kind.PAUSE_LRM),
            List.of(Kind.ECHO, Kind.SHORTEN_FAILOVER, Kind.LENGTHEN_FAILOVER),
            List.of(Kind.OUTAGE, Kind.OUTAGE),
            List.of(Kind.ECHO, Kind.RELEASE),
            List.of(Kind.ECHO, Kind.RESTART_VICTIM),
            List.of(Kind.ECHO, Kind.UPGRADE_WITH_OTHER_TIME, Kind.UPGRADE_WITH_OTHER_TIME),
            List.of(Kind.ECHO, Kind.REBOOT_VICTIM));

    static final List<Integer> FAILOVER_SECONDS = List.of(15, 15, 20, 37, 60, DEFAULT_FAILOVER_SECONDS);

    private final Cluster cluster;
    private final Timeline time;
    private final Node victim;
    private final List<Node> friends = new ArrayList<>();
    private final boolean isReplaying;

    Faults(Cluster cluster) {
        this.cluster = cluster;
        time = cluster.time;
        victim = cluster.victim();
        isReplaying = time.chance(0.3);
        int common = time.oneOf(FAILOVER_SECONDS);
        boolean mayExtend = time.chance(0.25);
        for (Node node : cluster.nodes) {
            node.failoverSeconds = common;
            node.mayExtend = mayExtend;
        }
        victim.failoverSeconds = time.oneOf(List.of(common, common, common, 60, DEFAULT_FAILOVER_SECONDS));
    }

    void inject() {
        cluster.network.setNoise(time.chance(0.2) ? time.between(0, 0.3) : 0);
        boolean asksEarly = time.chance(0.4);
        if (time.chance(0.6)) {
            // Node 2 is the first master. It is no friend, so that its own grant expires early.
            List<Node> candidates = cluster.others().subList(1, cluster.others().size());
            int least = (cluster.nodes.size() - 1) / 2;
            friends.addAll(candidates.subList(0, time.chance(0.8) ? least : time.below(candidates.size() + 1)));
            keepOnlyFriends();
            if (asksEarly) {
                cluster.master.requestFencing(victim);
            }
            pass(victim.failoverSeconds * time.between(300, 1_200) + cluster.roster.stallMillis());
        } else {
            friends.addAll(cluster.others());
        }
        strike(time.below(3));
        hinderContainment();
        if (time.chance(0.9)) {
            time.note("the victim loses its friends");
            friends.forEach(this::cutOff);
        }
        strike(time.below(3));
        if (time.chance(0.1)) {
            strike(List.of(Kind.UPGRADE_FRIENDS, Kind.REPLAY_OLDEST));
        }
        if (time.chance(0.15)) {
            strike(List.of(Kind.DELAY_LINKS));
        }
        cluster.master.requestFencing(victim);
    }

    private void hinderContainment() {
        victim.containment = time.chance(0.5) ? Node.Containment.WORST : time.oneOf(List.of(Node.Containment.values()));
    }

    /** Lets time pass, while old heartbeats may come again. */
    void pass(double millis) {
        for (double left = millis; left > 0; left -= 500) {
            if (isReplaying) {
                cluster.network.replay(6);
            }
            time.advance(Math.min(left, 500));
        }
    }

    private void keepOnlyFriends() {
        for (Node other : cluster.others()) {
            cluster.network.setCut(victim.id, other.id, false);
            cluster.network.setCut(other.id, victim.id, false);
            if (!friends.contains(other)) {
                cutOff(other);
            }
        }
        time.note("the victim reaches only "
                + friends.stream().map(each -> each.id).toList());
    }

    private void cutOff(Node other) {
        int directions = time.below(6);
        cluster.network.setCut(victim.id, other.id, directions != 0);
        cluster.network.setCut(other.id, victim.id, directions != 1);
    }

    private void strike(int count) {
        for (int i = 0; i < count; i++) {
            strike(time.chance(0.4) ? time.oneOf(COMBINATIONS) : List.of(time.oneOf(List.of(Kind.values()))));
        }
    }

    private void strike(List<Kind> kinds) {
        for (Kind kind : kinds) {
            time.note(kind.name());
            apply(kind);
            pass(time.between(0, 4_000));
        }
    }

    private void apply(Kind kind) {
        Node any = time.chance(0.5) ? victim : time.oneOf(cluster.nodes);
        switch (kind) {
            case RESTART_FRIENDS -> friends.forEach(each -> each.guard.restart());
            case UPGRADE_FRIENDS -> friends.forEach(each -> each.guard.upgrade(30, true));
            case REBOOT_FRIEND -> friends.stream().limit(1).forEach(each -> each.reboot(time.between(500, 5_000)));
            case SWAP_FRIENDS -> {
                List<Node> former = List.copyOf(friends);
                friends.clear();
                cluster.others().stream().filter(each -> !former.contains(each)).forEach(friends::add);
                keepOnlyFriends();
                pass(victim.failoverSeconds * time.between(0, 1_200));
            }
            case UPGRADE_VICTIM -> victim.guard.upgrade(50, true);
            case UPGRADE_WITH_OTHER_TIME -> {
                victim.guard.upgrade(50, false);
                victim.failoverSeconds =
                        victim.failoverSeconds == DEFAULT_FAILOVER_SECONDS ? 15 : DEFAULT_FAILOVER_SECONDS;
            }
            case RESTART_VICTIM -> victim.guard.restart();
            case REBOOT_VICTIM -> {
                victim.reboot(time.between(500, 3_000));
                pass(5_000);
            }
            case SHORTEN_FAILOVER -> victim.failoverSeconds = 15;
            case LENGTHEN_FAILOVER -> victim.failoverSeconds = time.oneOf(List.of(60, DEFAULT_FAILOVER_SECONDS));
            case PAUSE_GUARD -> any.guard.pause(time.between(0, 11_000));
            case KILL_GUARD -> any.guard.kill();
            case PAUSE_LRM ->
                cluster.pauseLrm(victim, time.chance(0.5) ? Lrm.Step.RUN : time.oneOf(List.of(Lrm.Step.values())));
            case RESTART_LRM -> {
                if (any.isUp()) {
                    any.restartLrm(time.between(0, 1_000));
                }
            }
            case PAUSE_MASTER -> cluster.master.pause(time.between(0, 40_000));
            case CHANGE_MASTER -> cluster.master.elect(time.oneOf(cluster.nodes));
            case WITHDRAW_REQUEST -> cluster.master.withdrawRequests();
            case DELAY_LINKS -> {
                Node from = time.chance(0.7) ? cluster.others().getFirst() : any;
                double millis = time.between(0, 2_500);
                cluster.nodes.forEach(to -> cluster.network.setDelay(from.id, to.id, millis));
            }
            case REPLAY_OLDEST -> cluster.network.replayOldest();
            case CUT_LINK -> cluster.network.setCut(any.id, time.oneOf(cluster.nodes).id, true);
            case ECHO -> cluster.network.echo(15_000);
            case RELEASE -> victim.lrm.release();
            case SICKEN_VICTIM -> sickenVictim();
            case OUTAGE -> interruptNetwork();
        }
    }

    /** The LRM hangs and one of two services dies, so the guard surrenders the other one while its peers still hear it. */
    private void sickenVictim() {
        String sid = cluster.store.add(victim.id);
        pass(4_000);
        cluster.pauseLrm(victim, Lrm.Step.ROUND);
        pass(500);
        cluster.services.stop(sid, victim.id);
        hinderContainment();
        cluster.master.requestFencing(victim);
        pass(time.between(65_000, 80_000));
    }

    /** The victim's friends return around the end of its lease, so that its guard, its LRM and the master race each other. */
    private void interruptNetwork() {
        cluster.network.setIsolated(victim.id, true);
        if (time.chance(0.5)) {
            cluster.master.requestFencing(victim);
        }
        pass(victim.failoverSeconds * time.between(300, 1_000));
        keepOnlyFriends();
    }
}

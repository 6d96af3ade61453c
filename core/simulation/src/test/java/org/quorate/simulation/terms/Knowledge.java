package org.quorate.simulation.terms;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.quorate.base.JoinCounts;
import org.quorate.clusterfs.commit.LastTerm;
import org.quorate.clusterfs.commit.StaleFilesRule;
import org.quorate.clusterfs.replication.LastTermTable;
import org.quorate.clusterfs.replication.TermEvent;
import org.quorate.clusterfs.replication.TermState;

/**
 * A {@link TermState} in the model. This is the model's only way to the product: it calls {@link LastTermTable} and {@link
 * StaleFilesRule}, and has no copy of their logic. Equal states share one object, which caches the results.
 */
final class Knowledge {
    /** The model's clock does not advance. The end of the QDevice's failover window is a step of its own. */
    static final long NOW = 0;

    /** The objects of one search. */
    static final class Pool {
        private final Cluster cluster;
        private final Map<TermState, Knowledge> known = new HashMap<>();
        private final Map<Hellos, Decision> decisions = new HashMap<>();

        Pool(Cluster cluster) {
            this.cluster = cluster;
        }

        Knowledge of(TermState state) {
            return known.computeIfAbsent(state, _ -> new Knowledge(this, state, known.size()));
        }

        /** Runs the rule on the announcements of a group's members, which are in ascending order of node. */
        Decision decide(int group, List<Knowledge> announcements, int version) {
            return decisions.computeIfAbsent(new Hellos(group, announcements, version), _ -> {
                Map<Integer, LastTerm> present = new HashMap<>();
                for (int node : Cluster.each(group)) {
                    present.put(node, announcements.get(present.size()).last());
                }
                StaleFilesRule rule = new StaleFilesRule(present);
                return new Decision(
                        Cluster.mask(rule.awaited(version, cluster.isMajority(group))),
                        Cluster.mask(rule.formerMembers()));
            });
        }
    }

    private record Hellos(int group, List<Knowledge> announcements, int version) {}

    record Decision(int awaited, int formerMembers) {}

    private record Announcement(int ring, int group) {}

    private enum Change {
        FORGET_MEMORY,
        END_FAILOVER,
        VOUCH
    }

    private final Pool pool;
    private final TermState state;
    private final Map<Object, Knowledge> derived = new HashMap<>();
    private final Knowledge[] renumbered = new Knowledge[32];
    final int id;
    final int number;
    final int members;
    final int voters;

    private Knowledge(Pool pool, TermState state, int id) {
        this.pool = pool;
        this.state = state;
        this.id = id;
        this.number = (int) state.last().number();
        this.members = Cluster.mask(state.last().members());
        this.voters = Cluster.mask(Cluster.set(pool.cluster.all).stream()
                .filter(state.last().voters()::includes)
                .toList());
    }

    LastTerm last() {
        return state.last();
    }

    boolean isInFailover() {
        return state.failoverUntil() == NOW;
    }

    private Knowledge derive(Object key, UnaryOperator<TermState> how) {
        Knowledge result = derived.get(key);
        if (result == null) {
            result = pool.of(how.apply(state));
            derived.put(key, result);
        }
        return result;
    }

    Knowledge after(TermEvent event) {
        return after(event, () -> event);
    }

    /** Applies an event, for which the key stands. The join counts then begin again at 0, which keeps the model finite. */
    Knowledge after(Object key, Supplier<TermEvent> event) {
        return derive(key, before -> {
            TermState next = LastTermTable.next(before, event.get());
            JoinCounts zeros = next.joins().byNode().isEmpty()
                    ? JoinCounts.NONE
                    : pool.cluster
                            .layout(Cluster.mask(next.joins().byNode().keySet()), 0)
                            .joins();
            return next.with(zeros);
        });
    }

    Knowledge announcement(int ring, int group) {
        return derive(
                new Announcement(ring, group),
                own -> TermState.of(
                        LastTermTable.announcement(own, pool.cluster.layout(ring, 0), Cluster.set(group), NOW)));
    }

    /** Returns what outlives the process. */
    Knowledge stored() {
        return derive(Change.FORGET_MEMORY, own -> TermState.of(own.last()));
    }

    Knowledge afterFailover() {
        return derive(Change.END_FAILOVER, own -> own.failoverUntil(TermState.NO_FAILOVER));
    }

    Knowledge renumbered(int next) {
        LastTerm last = last();
        if (renumbered[next] == null) {
            renumbered[next] = pool.of(state.with(new LastTerm(
                    next,
                    last.members(),
                    last.version(),
                    last.voters(),
                    last.uninformed(),
                    last.daemon(),
                    last.standing(),
                    last.witness())));
        }
        return renumbered[next];
    }

    Knowledge with(LastTerm.Witness witness) {
        return witness.equals(last().witness())
                ? this
                : derive(witness, own -> own.with(own.last().with(witness)));
    }

    /** Returns the announcement of a node for which the witness vouches. */
    Knowledge vouched() {
        return derive(Change.VOUCH, own -> own.with(own.last().with(LastTerm.Standing.JOINING)));
    }

    int sharedTerm() {
        return (int) last().witness().sharedTerm();
    }

    /** Returns the state after each node n has got the number {@code names[n]}. */
    Knowledge renamed(int[] names) {
        LastTerm last = last();
        return derive(
                names,
                _ -> new TermState(
                        new LastTerm(
                                last.number(),
                                renamed(last.members(), names),
                                last.version(),
                                new LastTerm.Voters(
                                        renamed(last.voters().votes(), names),
                                        last.voters().needed()),
                                renamed(last.uninformed(), names),
                                last.daemon(),
                                last.standing(),
                                last.witness()),
                        renamed(state.informed(), names),
                        new JoinCounts(renamed(state.joins().byNode(), names), Set.of()),
                        renamed(state.unconfirmed(), names),
                        renamed(state.mayGoOn(), names),
                        state.isSuspended(),
                        state.failoverUntil(),
                        state.isOverridden()));
    }

    private static Set<Integer> renamed(Set<Integer> nodes, int[] names) {
        return nodes.stream().map(node -> names[node]).collect(Collectors.toSet());
    }

    private static <V> Map<Integer, V> renamed(Map<Integer, V> byNode, int[] names) {
        return byNode.entrySet().stream().collect(Collectors.toMap(each -> names[each.getKey()], Map.Entry::getValue));
    }

    @Override
    public String toString() {
        return "term %d of %s, voters %s, uninformed %s, %s, %s"
                .formatted(
                        number,
                        Cluster.letters(members),
                        Cluster.letters(voters),
                        Cluster.letters(Cluster.mask(last().uninformed())),
                        last().standing(),
                        last().witness());
    }
}

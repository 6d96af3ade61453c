package org.quorate.system.differential.checker;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Checks that each membership of a group or ring equals the previous one, minus the members that left, plus those that
 * joined.
 */
final class ChangesAddUp implements HistoryProperty {
    @Override
    public void check(RunHistory run, Consumer<String> wrong) {
        for (ClientHistory client : run.clients()) {
            Consumer<String> here = text -> wrong.accept("client " + client.name() + " " + text);
            checkGroups(run, client, here);
            checkRings(client, here);
        }
    }

    private static void checkGroups(RunHistory run, ClientHistory client, Consumer<String> wrong) {
        Set<String> before = new HashSet<>();
        boolean isMember = false;
        for (Observation.Group change : client.all(Observation.Group.class)) {
            Set<String> now = names(run, change.members());
            Set<String> left = names(run, change.left());
            Set<String> joined = names(run, change.joined());
            // A client that joins sees all existing members at once.
            if (isMember) {
                before.removeAll(left);
                before.addAll(joined);
                if (!before.equals(now)) {
                    wrong.accept("sees the group " + sorted(now) + ", but after " + sorted(left) + " left and "
                            + sorted(joined) + " joined it should be " + sorted(before));
                }
            }
            isMember = now.contains(client.name().toString());
            before = new HashSet<>(now);
        }
    }

    private static Set<String> names(RunHistory run, List<Observation.Member> members) {
        return members.stream().map(run::nameOf).collect(Collectors.toSet());
    }

    private static List<String> sorted(Set<String> names) {
        return names.stream().sorted().toList();
    }

    private static void checkRings(ClientHistory client, Consumer<String> wrong) {
        Observation.Nodes before = null;
        for (Observation.Nodes now : client.all(Observation.Nodes.class)) {
            if (before != null && !Objects.equals(before.ring(), now.ring())) {
                Set<Integer> expected = new HashSet<>(before.members());
                expected.removeAll(now.left());
                expected.addAll(now.joined());
                if (!expected.equals(Set.copyOf(now.members()))) {
                    wrong.accept("sees the nodes " + now.members() + ", but after " + now.left() + " left and "
                            + now.joined() + " joined they should be "
                            + expected.stream()
                                    .sorted(Comparator.naturalOrder())
                                    .toList());
                }
            }
            before = now;
        }
    }
}

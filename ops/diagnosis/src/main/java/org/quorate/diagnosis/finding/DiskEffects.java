package org.quorate.diagnosis.finding;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.DiskFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.ServiceFacts;

/** Tells what a directory that cannot be written does to a node, for the checks of disks. */
public final class DiskEffects {
    private DiskEffects() {}

    /** Returns the file systems of a node, the state directories first. */
    public static List<DiskFacts> disks(RespondingNode node) {
        return Stream.concat(node.facts().disks().stream(), ServiceFacts.of(node.facts()).disks().stream())
                .toList();
    }

    /** Returns the directories of each file system. */
    public static Collection<List<DiskFacts>> byMount(RespondingNode node, Predicate<DiskFacts> isAffected) {
        return disks(node).stream()
                .filter(isAffected)
                .collect(Collectors.groupingBy(DiskFacts::mount, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    /** Returns whether the daemons stop working without this directory. They can do without /tmp and their logs. */
    public static boolean isVital(RespondingNode node, DiskFacts disk) {
        return node.facts().disks().contains(disk) || isRuntime(disk);
    }

    /** Returns whether a service of the node has failed for lack of space. */
    public static boolean hasFailedService(RespondingNode node) {
        return UnitFailure.all(node).stream().anyMatch(failure -> failure.says("No space left|disk is full"));
    }

    private static boolean isRuntime(DiskFacts disk) {
        return List.of(ServiceFacts.SHARED_MEMORY, ServiceFacts.RUN).contains(disk.directory());
    }

    /** Marks the daemons as explained that need one of the directories. A node that is only out of the ring is not. */
    public static void explain(FindingBuilder finding, RespondingNode node, List<DiskFacts> directories) {
        finding.explains(AffectedComponent.Part.SPACE.of(node.id()));
        for (DiskFacts disk : directories) {
            boolean isDatabase = disk.directory().endsWith("/pve-cluster");
            if (isVital(node, disk) && !isDatabase && MissingFacts.isCorosyncDown(node)) {
                finding.explains(AffectedComponent.node(node.id()));
            }
            if (isDatabase || isRuntime(disk)) {
                finding.explains(AffectedComponent.files(node.id()));
            }
        }
    }
}

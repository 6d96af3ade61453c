package org.quorate.agent.metrics;

import java.util.Locale;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.diagnosis.fact.Conf;
import org.quorate.diagnosis.fact.Disk;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.Program;
import org.quorate.diagnosis.fact.QuorumDevice;
import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.fact.Settings;
import org.quorate.diagnosis.fact.Tree;

/** Produces the metrics of the configuration, the cluster file system, the disks and the processes. */
final class MachineMetrics {
    private static final int KIB = 1024;

    private MachineMetrics() {}

    static void add(NodeFacts node, Samples samples) {
        samples.add(
                Metric.QUORATE_NODE_INFO,
                1,
                node.settings().text("totem.cluster_name"),
                node.settings().node(node.nodeId()).map(Settings.Listed::name).orElse(node.host()),
                node.nodeId() == 0 ? "" : node.nodeId(),
                node.version());
        new TreeSet<>(node.unknown().keySet()).forEach(part -> samples.add(Metric.QUORATE_UNKNOWN, 1, part));
        Ring ring = node.ring();
        if (ring != null) {
            addVersion(ring.settings(), "engine", samples);
        }
        Conf conf = node.conf();
        if (conf != null) {
            addVersion(conf.settings(), "disk", samples);
            samples.add(Metric.QUORATE_CONFIG_VALID, conf.refusal().isEmpty());
        }
        Tree tree = node.tree();
        if (tree != null) {
            addVersion(tree.settings(), "tree", samples);
            addTree(tree, samples);
        }
        QuorumDevice device = node.device();
        if (device != null && device.certificateEndsMs() > 0) {
            samples.addMillis(Metric.QUORATE_DEVICE_CERTIFICATE_EXPIRY_TIMESTAMP_SECONDS, device.certificateEndsMs());
        }
        node.disks().forEach(disk -> addDisk(disk, samples));
        node.programs().forEach(program -> addProgram(program, samples));
        Runtime jvm = Runtime.getRuntime();
        samples.add(Metric.QUORATE_EXPORTER_JVM_HEAP_USED_BYTES, jvm.totalMemory() - jvm.freeMemory());
        samples.add(Metric.QUORATE_EXPORTER_JVM_HEAP_MAX_BYTES, jvm.maxMemory());
    }

    private static void addVersion(Settings settings, String place, Samples samples) {
        if (settings.version() > 0) {
            samples.add(Metric.QUORATE_CONFIG_VERSION, settings.version(), place);
        }
    }

    private static void addTree(Tree tree, Samples samples) {
        for (Tree.State state : Tree.State.values()) {
            samples.add(
                    Metric.QUORATE_FILESYSTEM_STATE,
                    state == tree.state(),
                    state.name().toLowerCase(Locale.ROOT));
        }
        if (tree.databaseBytes() >= 0) {
            samples.add(Metric.QUORATE_FILESYSTEM_DATABASE_BYTES, tree.databaseBytes());
        }
        if (tree.journalBytes() >= 0) {
            samples.add(Metric.QUORATE_FILESYSTEM_JOURNAL_BYTES, tree.journalBytes());
        }
        new TreeMap<>(tree.guests())
                .forEach((owner, guests) -> samples.add(Metric.QUORATE_FILESYSTEM_GUESTS, guests, owner));
    }

    private static void addDisk(Disk disk, Samples samples) {
        samples.add(Metric.QUORATE_DISK_FREE_BYTES, disk.freeBytes(), disk.directory());
        samples.add(Metric.QUORATE_DISK_SIZE_BYTES, disk.totalBytes(), disk.directory());
        samples.add(Metric.QUORATE_DISK_READ_ONLY, disk.readOnly(), disk.directory());
        if (disk.syncMs() >= 0) {
            samples.addMillis(Metric.QUORATE_DISK_SYNC_SECONDS, disk.syncMs(), disk.directory());
        }
    }

    private static void addProgram(Program program, Samples samples) {
        String name = program.name();
        samples.add(Metric.QUORATE_PROCESS_INFO, 1, program.isQuorate() ? "quorate" : "original", name);
        samples.addMillis(Metric.QUORATE_PROCESS_UPTIME_SECONDS, program.ageMs(), name);
        samples.addMillis(Metric.QUORATE_PROCESS_CPU_SECONDS_TOTAL, program.cpuMs(), name);
        samples.add(Metric.QUORATE_PROCESS_RESIDENT_BYTES, program.residentKib() * KIB, name);
        samples.add(Metric.QUORATE_PROCESS_SWAPPED_BYTES, program.swappedKib() * KIB, name);
    }
}

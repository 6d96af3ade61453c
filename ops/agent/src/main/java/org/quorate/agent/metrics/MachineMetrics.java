package org.quorate.agent.metrics;

import java.util.Locale;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.diagnosis.fact.ConfigFileFacts;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.DiskFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.QdeviceFacts;
import org.quorate.diagnosis.fact.RingFacts;

/** Produces the metrics of the configuration, the cluster file system, the disks and the processes. */
final class MachineMetrics {
    private static final int KIB = 1024;

    private MachineMetrics() {}

    static void add(NodeFacts node, ScrapeSamples samples) {
        samples.add(
                PrometheusMetric.QUORATE_NODE_INFO,
                1,
                node.settings().text("totem.cluster_name"),
                node.settings()
                        .node(node.nodeId())
                        .map(CorosyncSettings.ConfiguredNode::name)
                        .orElse(node.host()),
                node.nodeId() == 0 ? "" : node.nodeId(),
                samples.showsDetails() ? node.version() : "");
        new TreeSet<>(node.unknown().keySet()).forEach(part -> samples.add(PrometheusMetric.QUORATE_UNKNOWN, 1, part));
        RingFacts ring = node.ring();
        if (ring != null) {
            addVersion(ring.settings(), "engine", samples);
        }
        ConfigFileFacts conf = node.conf();
        if (conf != null) {
            addVersion(conf.settings(), "disk", samples);
            samples.add(PrometheusMetric.QUORATE_CONFIG_VALID, conf.refusal().isEmpty());
        }
        PmxcfsFacts pmxcfsFacts = node.tree();
        if (pmxcfsFacts != null) {
            addVersion(pmxcfsFacts.settings(), "tree", samples);
            addTree(pmxcfsFacts, samples);
        }
        QdeviceFacts device = node.device();
        if (device != null && device.certificateEndsMs() > 0) {
            samples.addMillis(
                    PrometheusMetric.QUORATE_DEVICE_CERTIFICATE_EXPIRY_TIMESTAMP_SECONDS, device.certificateEndsMs());
        }
        node.disks().forEach(disk -> addDisk(disk, samples));
        node.programs().forEach(processFacts -> addProgram(processFacts, samples));
        Runtime jvm = Runtime.getRuntime();
        samples.add(PrometheusMetric.QUORATE_EXPORTER_JVM_HEAP_USED_BYTES, jvm.totalMemory() - jvm.freeMemory());
        samples.add(PrometheusMetric.QUORATE_EXPORTER_JVM_HEAP_MAX_BYTES, jvm.maxMemory());
    }

    private static void addVersion(CorosyncSettings settings, String place, ScrapeSamples samples) {
        if (settings.version() > 0) {
            samples.add(PrometheusMetric.QUORATE_CONFIG_VERSION, settings.version(), place);
        }
    }

    private static void addTree(PmxcfsFacts pmxcfsFacts, ScrapeSamples samples) {
        for (PmxcfsFacts.State state : PmxcfsFacts.State.values()) {
            samples.add(
                    PrometheusMetric.QUORATE_FILESYSTEM_STATE,
                    state == pmxcfsFacts.state(),
                    state.name().toLowerCase(Locale.ROOT));
        }
        if (pmxcfsFacts.databaseBytes() >= 0) {
            samples.add(PrometheusMetric.QUORATE_FILESYSTEM_DATABASE_BYTES, pmxcfsFacts.databaseBytes());
        }
        if (pmxcfsFacts.journalBytes() >= 0) {
            samples.add(PrometheusMetric.QUORATE_FILESYSTEM_JOURNAL_BYTES, pmxcfsFacts.journalBytes());
        }
        new TreeMap<>(pmxcfsFacts.guests())
                .forEach((owner, guests) -> samples.add(PrometheusMetric.QUORATE_FILESYSTEM_GUESTS, guests, owner));
    }

    private static void addDisk(DiskFacts disk, ScrapeSamples samples) {
        samples.add(PrometheusMetric.QUORATE_DISK_FREE_BYTES, disk.freeBytes(), disk.directory());
        samples.add(PrometheusMetric.QUORATE_DISK_SIZE_BYTES, disk.totalBytes(), disk.directory());
        samples.add(PrometheusMetric.QUORATE_DISK_READ_ONLY, disk.readOnly(), disk.directory());
        if (disk.syncMs() >= 0) {
            samples.addMillis(PrometheusMetric.QUORATE_DISK_SYNC_SECONDS, disk.syncMs(), disk.directory());
        }
    }

    private static void addProgram(ProcessFacts processFacts, ScrapeSamples samples) {
        String name = processFacts.name();
        samples.add(PrometheusMetric.QUORATE_PROCESS_INFO, 1, processFacts.isQuorate() ? "quorate" : "original", name);
        samples.addMillis(PrometheusMetric.QUORATE_PROCESS_UPTIME_SECONDS, processFacts.ageMs(), name);
        samples.addMillis(PrometheusMetric.QUORATE_PROCESS_CPU_SECONDS_TOTAL, processFacts.cpuMs(), name);
        samples.add(PrometheusMetric.QUORATE_PROCESS_RESIDENT_BYTES, processFacts.residentKib() * KIB, name);
        samples.add(PrometheusMetric.QUORATE_PROCESS_SWAPPED_BYTES, processFacts.swappedKib() * KIB, name);
    }
}

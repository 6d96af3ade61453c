package org.quorate.diagnosis.requirement;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.placement.RrdFigures;
import org.quorate.ha.store.PveStore;
import org.quorate.host.Mount;

/**
 * Inspects the storage, bridges and devices of a guest of Proxmox VE.
 *
 * @param files the contents of the files of /etc/pve, which are empty for a missing one
 */
record GuestRequirements(
        Inspection inspection, String node, UnaryOperator<String> files, RrdFigures figures, ZfsReplicas replicas) {
    private static final String VOLUME = "(?:ide|sata|scsi|virtio|efidisk|tpmstate|mp)\\d+|rootfs|hookscript";
    private static final String LOCAL_TYPE = "dir|btrfs|lvm|lvmthin|zfspool";
    private static final String OFF = "(?i:0|off|no|false)";
    private static final String DEFAULT_SCHEDULE = "*/15";
    private static final double FULL_FRACTION = 0.999;

    void inspect(String sid, String home) throws IOException {
        // The sections of snapshots and of pending changes follow.
        String config = files.apply(PveStore.guestPath(sid, home)).split("(?m)^\\[", 2)[0];
        if (config.isBlank()) {
            inspection.untested("the guest's configuration cannot be read");
            return;
        }
        if (ServiceIds.migratesLive(sid)) {
            inspection.compare(InspectedMachine.ROOT, "/dev/kvm");
        }
        // Guests are commonly promised more memory than they use.
        double usedBytes = figures.usedBytes(sid);
        inspection.memoryKib =
                (long) (usedBytes > 0 ? usedBytes : RrdFigures.memoryBytes(property(config, "memory:"))) / 1024;
        List<String> disks = Inspection.matches("(?m)^(?:" + VOLUME + "|dev\\d+): *(.+)", config);
        inspection.needsReplicas =
                disks.stream().map(GuestRequirements::volumeOf).anyMatch(this::needsReplica);
        if (inspection.isHome) {
            return;
        }
        for (String bridge : Inspection.matches("(?m)^net\\d+:.*\\bbridge=([^,\\s]+)", config)) {
            inspection.requireBridge(bridge);
        }
        for (String disk : disks) {
            String volume = volumeOf(disk);
            if (volume.startsWith("/")) {
                inspection.require("the path", volume);
            } else if (volume.contains(":")) {
                boolean isTpmState =
                        config.lines().anyMatch(line -> line.startsWith("tpmstate") && line.contains(volume));
                volume(sid, home, disk, isTpmState || !ServiceIds.migratesLive(sid));
            }
        }
        for (String line : Inspection.matches("(?m)^((?:hostpci|usb)\\d+:.*)", config)) {
            device(line, home);
        }
    }

    private void device(String line, String home) {
        String mapping = String.join("", Inspection.matches("mapping=([\\w.-]+)", line));
        String section =
                section(line.startsWith("usb") ? "mapping/usb.cfg" : "mapping/pci.cfg", Pattern.quote(mapping));
        if (mapping.isEmpty() && !line.contains("spice")) {
            inspection.problem("the guest lacks a local device of " + home + " (" + line + ')');
        } else if (!mapping.isEmpty()
                && !Inspection.matches("\\bnode=([^,\\s]+)", section).contains(node)) {
            inspection.problem("the mapping " + mapping + " has no device");
        }
    }

    private static String volumeOf(String disk) {
        return disk.replaceFirst("^(?:.*\\b(?:file|volume|path)=)?([^,]*).*", "$1")
                .strip();
    }

    /** Returns the section of storage.cfg for a volume, which is empty if there is none. */
    private String storageOf(String volume) {
        String id = volume.split(":", 2)[0];
        String storage = section("storage.cfg", "[\\w-]+: *" + Pattern.quote(id));
        return storage.isEmpty() && id.equals("local") ? "dir: local\n path /var/lib/vz" : storage;
    }

    /** The plug-in of a third party can declare its whole type as shared, which storage.cfg does not show. */
    private static boolean isLocal(String storage) {
        return !isOn(storage, "shared")
                && (storage.matches("(?s)(" + LOCAL_TYPE + "):.*")
                        || property(storage, "shared").matches(OFF));
    }

    /** A start creates the volume of cloud-init again. */
    private boolean needsReplica(String volume) {
        String storage = storageOf(volume);
        return storage.startsWith("zfspool:") && isLocal(storage) && !volume.endsWith("-cloudinit");
    }

    private void volume(String sid, String home, String disk, boolean needsDevice) throws IOException {
        String volume = volumeOf(disk);
        String id = volume.substring(0, volume.indexOf(':'));
        String storage = storageOf(volume);
        String nodes = property(storage, "nodes");
        if (storage.isEmpty()
                || isOn(storage, "disable")
                || !(nodes.isEmpty() || List.of(nodes.split(",")).contains(node))) {
            inspection.problem("storage.cfg does not enable the storage " + id);
            return;
        }
        new CephRequirements(inspection).volume(storage, needsDevice || isOn(storage, "krbd"));
        String name = volume.substring(id.length() + 1);
        String path = property(storage, "path");
        Optional<String> job = needsReplica(volume) ? jobToThisNode(sid, home) : Optional.empty();
        if (job.isPresent()) {
            replica(disk, storage, job.get());
        } else if (isLocal(storage)) {
            if (name.matches("(iso|snippets)/.*")) {
                inspection.require("the file", path + (name.startsWith("iso") ? "/template/" : "/") + name);
            } else if (!name.contains("cloudinit")) {
                inspection.problem(
                        "the volume " + volume + " is neither on shared storage nor replicated to this node");
            }
        }
        // The volumes of these types have all their space already.
        storageState(id, path, !storage.matches("(?s)(lvm|iscsi\\w*):.*") && !name.matches("(iso|snippets)/.*"));
    }

    private void storageState(String id, String path, boolean isWritten) {
        Optional<Double> use = figures.storageUse(node, id);
        if (!figures.isAnnounced(node)) {
            inspection.untested("pvestatd does not report the state of the storage " + id);
        } else if (use.isEmpty()) {
            inspection.problem("the storage " + id + " is not active");
        } else if (isWritten && use.get() >= FULL_FRACTION) {
            inspection.problem("the storage " + id + " is full");
        } else if (isWritten
                && !path.isEmpty()
                && inspection.machine.mountOf(path).filter(Mount::isReadOnly).isPresent()) {
            inspection.problem("the storage " + id + " is read-only");
        }
    }

    /** After a failover, a job still names the guest's new node as its target, and runs toward its former source. */
    private Optional<String> jobToThisNode(String sid, String home) {
        return sections("replication.cfg", "local: *" + ServiceIds.name(sid) + "-\\d+").stream()
                .filter(job -> property(job, property(job, "target").equals(home) ? "source" : "target")
                        .equals(node))
                .min(Comparator.comparing(job -> whyIdle(job).isPresent()));
    }

    private static Optional<String> whyIdle(String job) {
        if (!property(job, "remove_job").isEmpty()) {
            return Optional.of("is being removed");
        }
        return isOn(job, "disable") ? Optional.of("is disabled") : Optional.empty();
    }

    /** What no run of the job would fix is a problem, and so also stands against a planned move. */
    private void replica(String disk, String storage, String job) {
        String volume = volumeOf(disk);
        if (disk.matches("(.*,)?replicate=" + OFF + "\\s*(,.*)?")) {
            inspection.problem("the volume " + volume + " is not replicated, because it has replicate=0");
            return;
        }
        whyIdle(job)
                .ifPresent(reason -> inspection.problem("the replication job "
                        + Inspection.matches("^local: *(\\S+)", job).getFirst() + ' ' + reason));
        String schedule = property(job, "schedule");
        try {
            inspection.replica(replicas.examine(
                    volume, property(storage, "pool"), schedule.isEmpty() ? DEFAULT_SCHEDULE : schedule));
        } catch (IOException e) {
            inspection.untested("the replicas cannot be listed: " + e.getMessage());
        }
    }

    private String section(String file, String header) {
        return String.join("\n", sections(file, header));
    }

    private List<String> sections(String file, String header) {
        return Inspection.matches("(?m)^(" + header + " *$(?:\n[ \t#].*)*+)", files.apply(file));
    }

    private static String property(String section, String key) {
        return String.join("", Inspection.matches("(?m)^[ \t]*" + key + "[ \t]+(.*\\S)", section));
    }

    private static boolean isOn(String section, String key) {
        return section.lines().anyMatch(line -> line.strip().matches(key + "(\\s+(1|on|yes|true))?"));
    }
}

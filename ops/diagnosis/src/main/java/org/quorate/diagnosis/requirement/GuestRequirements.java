package org.quorate.diagnosis.requirement;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.GuestVolume;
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
        List<GuestVolume> volumes = GuestVolume.all(config);
        inspection.needsReplicas = volumes.stream().anyMatch(this::needsReplica);
        if (inspection.isHome) {
            return;
        }
        for (String bridge : Inspection.matches("(?m)^net\\d+:.*\\bbridge=([^,\\s]+)", config)) {
            inspection.requireBridge(bridge);
        }
        for (GuestVolume volume : volumes) {
            if (volume.isPath()) {
                inspection.require("the path", volume.source());
            } else if (!volume.storage().isEmpty()) {
                volume(sid, home, volume);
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

    /** Returns the section of storage.cfg for a volume, which is empty if there is none. */
    private String storageOf(GuestVolume volume) {
        String id = volume.storage();
        String storage = section("storage.cfg", "[\\w-]+: *" + Pattern.quote(id));
        return storage.isEmpty() && id.equals("local") ? "dir: local\n path /var/lib/vz" : storage;
    }

    private static boolean isLocal(String storage) {
        return !isOn(storage, "shared")
                && (GuestVolume.isLocalByDefault(storage.split(":", 2)[0])
                        || property(storage, "shared").matches(OFF));
    }

    /** A start creates the volume of cloud-init again. */
    private boolean needsReplica(GuestVolume volume) {
        String storage = storageOf(volume);
        return storage.startsWith("zfspool:")
                && isLocal(storage)
                && !volume.name().endsWith("-cloudinit");
    }

    private void volume(String sid, String home, GuestVolume volume) throws IOException {
        String id = volume.storage();
        String storage = storageOf(volume);
        String nodes = property(storage, "nodes");
        if (storage.isEmpty()
                || isOn(storage, "disable")
                || !(nodes.isEmpty() || List.of(nodes.split(",")).contains(node))) {
            inspection.problem("storage.cfg does not enable the storage " + id);
            if (isLocal(storage) && !volume.name().matches("(iso|snippets)/.*|.*cloudinit.*")) {
                staysBehind(volume);
            }
            return;
        }
        new CephRequirements(inspection).volume(storage, !volume.isOpenedByQemu() || isOn(storage, "krbd"));
        String name = volume.name();
        String path = property(storage, "path");
        Optional<String> job = needsReplica(volume) ? jobToThisNode(sid, home) : Optional.empty();
        if (job.isPresent()) {
            replica(volume, storage, job.get());
        } else if (isLocal(storage)) {
            if (name.matches("(iso|snippets)/.*")) {
                inspection.require("the file", path + (name.startsWith("iso") ? "/template/" : "/") + name);
            } else if (!name.contains("cloudinit")) {
                inspection.problem(
                        "the volume " + volume.source() + " is neither on shared storage nor replicated to this node");
                staysBehind(volume);
            }
        }
        // The volumes of these types have all their space already.
        storageState(id, path, !storage.matches("(?s)(lvm|iscsi\\w*):.*") && !name.matches("(iso|snippets)/.*"));
    }

    /** A volume of that name may be left here from an earlier job or migration, and the guest would start on it. */
    private void staysBehind(GuestVolume volume) {
        inspection.localData = Stream.concat(inspection.localData.stream(), Stream.of(volume.source()))
                .toList();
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
    private void replica(GuestVolume volume, String storage, String job) {
        if (volume.option("replicate").matches(OFF)) {
            inspection.problem("the volume " + volume.source() + " is not replicated, because it has replicate=0");
            staysBehind(volume);
            return;
        }
        whyIdle(job)
                .ifPresent(reason -> inspection.problem("the replication job "
                        + Inspection.matches("^local: *(\\S+)", job).getFirst() + ' ' + reason));
        String schedule = property(job, "schedule");
        try {
            inspection.replica(replicas.examine(
                    volume.source(), property(storage, "pool"), schedule.isEmpty() ? DEFAULT_SCHEDULE : schedule));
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

package org.quorate.diagnosis.requirement;

import java.io.IOException;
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
record GuestRequirements(Inspection inspection, String node, UnaryOperator<String> files, RrdFigures figures) {
    private static final String VOLUME = "(?:ide|sata|scsi|virtio|efidisk|tpmstate|mp)\\d+|rootfs|hookscript";
    private static final String LOCAL_TYPE = "dir|btrfs|lvm|lvmthin|zfspool";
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
        if (inspection.isHome) {
            return;
        }
        for (String bridge : Inspection.matches("(?m)^net\\d+:.*\\bbridge=([^,\\s]+)", config)) {
            inspection.requireBridge(bridge);
        }
        for (String volume : Inspection.matches(
                "(?m)^(?:" + VOLUME + "|dev\\d+): *(?:.*\\b(?:file|volume|path)=)?([^,\n]+)", config)) {
            if (volume.startsWith("/")) {
                inspection.require("the path", volume);
            } else if (volume.contains(":")) {
                boolean isTpmState =
                        config.lines().anyMatch(line -> line.startsWith("tpmstate") && line.contains(volume));
                volume(sid, volume.strip(), isTpmState || !ServiceIds.migratesLive(sid));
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

    private void volume(String sid, String volume, boolean needsDevice) throws IOException {
        String id = volume.substring(0, volume.indexOf(':'));
        String storage = section("storage.cfg", "\\w+: *" + Pattern.quote(id));
        if (storage.isEmpty() && id.equals("local")) {
            storage = "dir: local\n path /var/lib/vz";
        }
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
        if (storage.matches("(?s)(" + LOCAL_TYPE + "):.*") && !isOn(storage, "shared")) {
            if (name.matches("(iso|snippets)/.*")) {
                inspection.require("the file", path + (name.startsWith("iso") ? "/template/" : "/") + name);
            } else if (!name.contains("cloudinit") && !(storage.startsWith("zfspool") && isReplicated(sid))) {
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

    private boolean isReplicated(String sid) {
        return sections("replication.cfg", "local: *" + ServiceIds.name(sid) + "-\\d+").stream()
                .anyMatch(job -> !isOn(job, "disable")
                        && List.of(property(job, "target"), property(job, "source"))
                                .contains(node));
    }

    private String section(String file, String header) {
        return String.join("\n", sections(file, header));
    }

    private List<String> sections(String file, String header) {
        return Inspection.matches("(?m)^(" + header + " *$(?:\n[ \t#].*)*+)", files.apply(file));
    }

    private static String property(String section, String key) {
        return String.join("", Inspection.matches("(?m)^[ \t]*" + key + "[ \t]+(\\S+)", section));
    }

    private static boolean isOn(String section, String key) {
        return section.lines().anyMatch(line -> line.strip().matches(key + "(\\s+(1|on|yes|true))?"));
    }
}

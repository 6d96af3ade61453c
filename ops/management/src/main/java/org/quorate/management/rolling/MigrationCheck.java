package org.quorate.management.rolling;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.GuestVolume;
import org.quorate.ha.status.GuestReport;
import org.quorate.management.conf.SectionConfig;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.GuestConfig;
import org.quorate.management.spi.FileAccess;

/**
 * Finds what Proxmox VE is known to refuse in a migration, although the guest could start on the target. It refuses a container only
 * after the container has been stopped. No such list is complete, so {@link FailedMoves} deals with the rest.
 */
final class MigrationCheck {
    private static final String DRIVE = "(ide|sata|scsi|virtio)\\d+";

    private final FileAccess files;
    private final List<SectionConfig> storages;
    private final List<SectionConfig> replications;
    private final String pciMappings;

    MigrationCheck(FileAccess files) throws IOException {
        this.files = files;
        storages = SectionConfig.parse(files.text(EtcPve.ROOT.resolve("storage.cfg")));
        replications = SectionConfig.parse(files.text(EtcPve.ROOT.resolve("replication.cfg")));
        pciMappings = files.text(EtcPve.ROOT.resolve("mapping/pci.cfg"));
    }

    /**
     * Returns a sentence for each reason why one of these services cannot migrate away from the node.
     *
     * @param hasTasks whether tasks run on the node, which are awaited, and may hold the guests' locks until then
     */
    List<String> obstacles(List<String> sids, String node, boolean hasTasks) throws IOException {
        List<String> obstacles = new ArrayList<>();
        for (String sid : sids) {
            if (!ServiceIds.isHostService(sid)) {
                GuestConfig.find(files, node, sid).stream()
                        .flatMap(config -> reasons(sid, config, hasTasks).stream())
                        .forEach(reason -> obstacles.add(sid + " cannot migrate from node '" + node + "': " + reason));
            }
        }
        return obstacles;
    }

    private List<String> reasons(String sid, GuestConfig config, boolean hasTasks) {
        List<String> reasons = new ArrayList<>();
        boolean isVm = ServiceIds.migratesLive(sid);
        String id = ServiceIds.name(sid);
        config.current()
                .forEach((key, value) -> (isVm ? ofVm(key, value) : ofContainer(key, value))
                        .ifPresent(reason -> reasons.add(key + " (" + value + ") " + reason)));
        String lock = config.current().get("lock");
        if (lock != null && !hasTasks) {
            reasons.add("it has the lock '" + lock + "', and no task runs on its node; if the lock is stale, run '"
                    + GuestReport.unlockCommand(sid) + "' there");
        }
        replications.stream()
                .filter(job ->
                        job.id().startsWith(id + '-') && !job.text("remove_job").isEmpty())
                .forEach(job -> reasons.add(
                        "its replication job " + job.id() + " is marked for removal; wait until it is gone"));
        return reasons;
    }

    private static Optional<String> ofContainer(String key, String value) {
        return key.matches("rootfs|mp\\d+") && isUnsharedPath(GuestVolume.parse(key, value))
                ? Optional.of("is a bind or device mount point; add shared=1 if every node has it")
                : Optional.empty();
    }

    private Optional<String> ofVm(String key, String value) {
        if (key.matches(DRIVE)) {
            return ofDrive(GuestVolume.parse(key, value));
        }
        boolean isTiedToHost = switch (key.replaceFirst("\\d+$", "")) {
            case "usb" -> !value.matches("(?i)(.*,)?(host=)?spice(,.*)?");
            case "hostpci" -> !migratesLive(value.replaceFirst("(?:.*,)?mapping=([^,]*).*|.*", "$1"));
            case "serial" -> !value.equals("socket");
            case "parallel", "virtiofs", "ivshmem", "amd-sev", "intel-tdx" -> true;
            default -> false;
        };
        return isTiedToHost ? Optional.of("rules out a live migration; remove it, or stop the VM") : Optional.empty();
    }

    private Optional<String> ofDrive(GuestVolume drive) {
        if (drive.source().equals("cdrom") || isUnsharedPath(drive)) {
            return Optional.of("is a device or file of the host; remove it, or add shared=1 if every node has it");
        }
        return drive.name().startsWith("iso/") && isLocal(drive.storage())
                ? Optional.of("has an ISO on storage that is not shared; eject it")
                : Optional.empty();
    }

    /** The storage {@code local} exists even without a section. */
    private boolean isLocal(String storage) {
        return storages.stream()
                .filter(section -> section.id().equals(storage))
                .findFirst()
                .map(section -> GuestVolume.isLocalByDefault(section.type()) && !section.isOn("shared"))
                .orElse(storage.equals("local"));
    }

    /** The header of a mapping is only its name. */
    private boolean migratesLive(String mapping) {
        return SectionConfig.parse(pciMappings.replaceAll("(?m)^(?=[\\w.-]+[ \t]*$)", "pci: ")).stream()
                .anyMatch(section -> section.id().equals(mapping) && section.isOn("live-migration-capable"));
    }

    private static boolean isUnsharedPath(GuestVolume volume) {
        return volume.isPath() && !SectionConfig.isTrue(volume.option("shared"));
    }
}

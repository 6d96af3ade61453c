package org.quorate.management.ha;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.ResourceType;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.Resource;
import org.quorate.ha.store.PveStore;

/** Announces the resets that an isolation can cause because of a new resource and its storage. */
record ResetNotice(HaFiles files, HaHost host) {
    private static final Pattern BEYOND_GUARD = Pattern.compile("(?m)^(lxc\\.net\\.|features:.*\\b(mount=|fuse=1))");

    List<String> of(Resource resource) {
        String sid = resource.sid();
        OnIsolation chosen = resource.options().onIsolation();
        if (chosen == OnIsolation.FREEZE || ResourceType.Trait.STATELESS.appliesTo(sid)) {
            return List.of();
        }
        List<GuestDisk> disks = GuestDisk.sharedOf(sid, files, host);
        if (chosen == OnIsolation.RESET) {
            // The examination of a unit has said so.
            return disks.stream().noneMatch(GuestDisk::isWritable)
                    ? List.of()
                    : List.of("A node that is cut off with " + sid + " is reset, because it has on-isolation reset.");
        }
        List<String> notes = new ArrayList<>();
        for (GuestDisk disk : disks) {
            causeOfReset(disk, ServiceIds.type(sid).equals("ct"))
                    .ifPresent(cause -> notes.add("A node that is cut off with " + sid + " is reset" + cause + '.'));
        }
        String home = files.members.guestHomes().get(sid);
        if (home != null
                && BEYOND_GUARD
                        .matcher(
                                host.files().read(PveStore.guestPath(sid, home)).orElse(""))
                        .find()) {
            notes.add(
                    "A node that is cut off with " + sid
                            + " is reset if an interface from lxc.net stays up, or a file system that the container has mounted itself hangs.");
        }
        Map<String, List<String>> nodesByCondition = new LinkedHashMap<>();
        files.members.presence().forEach((node, isPresent) -> {
            try {
                if (isPresent) {
                    for (String condition : host.storage().resetConditions(node, ServiceIds.isHostService(sid))) {
                        nodesByCondition
                                .computeIfAbsent(condition, _ -> new ArrayList<>())
                                .add(node);
                    }
                }
            } catch (IOException e) {
                notes.add(
                        "The storage of " + node + " could not be examined, and may cause a reset: " + e.getMessage());
            }
        });
        nodesByCondition.forEach((condition, nodes) ->
                notes.add("An isolation resets " + String.join(", ", nodes) + " if " + condition + '.'));
        return notes;
    }

    private static Optional<String> causeOfReset(GuestDisk disk, boolean isContainer) {
        String storage = "the storage " + disk.storage();
        if (disk.client() == GuestDisk.Client.QEMU) {
            return Optional.empty();
        } else if (!disk.isWritable()) {
            return Optional.of(
                    " if a CD image on " + storage + " keeps QEMU from exiting, and later writes cannot be ruled out");
        }
        return Optional.of(
                disk.client() == GuestDisk.Client.FUSE
                        ? ", because " + storage + " is a FUSE file system"
                        : " if its kernel cannot finish the writes to " + storage
                                + (isContainer ? ", or if a backup or a shell keeps its volume mounted" : ""));
    }
}

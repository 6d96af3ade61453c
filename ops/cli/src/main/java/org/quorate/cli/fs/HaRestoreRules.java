package org.quorate.cli.fs;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.base.PathNames;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.cli.command.CommandFailure;
import org.quorate.clusterfs.tree.ClusterId;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.GuestConfigPath;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.ha.HaException;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.ResourceSecrets;
import org.quorate.ha.config.Resources;
import org.quorate.ha.config.SectionFile;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.status.ManagerStatusJson;
import org.quorate.ha.store.ConfigurationReader;
import org.quorate.ha.store.PveStore;
import org.quorate.management.ha.HaAssignments;
import org.quorate.management.rolling.state.RollingFile;
import org.quorate.pmxcfs.backup.RestoreFilter;
import org.quorate.pmxcfs.backup.TreeView;
import org.quorate.pmxcfs.control.Listing;
import org.quorate.pmxcfs.control.RefusedException;

/** Keeps old files from making the HA manager start a service twice, or forget one that is running. */
final class HaRestoreRules implements RestoreFilter {
    /** The suffix covers drafts and temporary files. */
    private static final Pattern RUNTIME = Pattern.compile(
            "(ha/(manager_status|master_term|crm_commands|confirmed_off|shutdown|last-good)|nodes/[^/]+/lrm_status|priv/ha-lease\\.key|priv/ha-[^/]+\\.last-good)([./].*)?");

    private static final String RUNTIME_REASON = "it is runtime state of the HA manager";

    private final Resources resources;

    /** The present file of each guest that is an HA resource, by VMID. */
    private final Map<Long, String> guestFiles = new HashMap<>();

    HaRestoreRules(TreeView view) throws IOException, RefusedException {
        resources = resourcesOf(view);
        for (Listing.Line line : view.tree("")) {
            GuestConfigPath guest = GuestConfigPath.of(TreePath.of(line.path()));
            if (guest != null
                    && Stream.of("vm:", "ct:")
                            .anyMatch(type -> resources.bySid().containsKey(type + guest.vmid()))) {
                guestFiles.put(guest.vmid(), line.path());
            }
        }
    }

    private static String text(TreeView view, String path) throws IOException, RefusedException {
        try {
            return SurrogateEscape.decode(view.read(path));
        } catch (RefusedException refused) {
            if (refused.errno() != Errno.ENOENT.number() && refused.errno() != Errno.ENOTDIR.number()) {
                throw refused;
            }
            return "";
        }
    }

    /** The master and ha-manager report the faults of these files. */
    private static SectionFile parse(SectionFormat format, String text) {
        return format.parse(text, _ -> {});
    }

    private static Resources resourcesOf(TreeView view) throws IOException, RefusedException {
        Map<String, String> texts = new HashMap<>();
        for (String path : ConfigurationReader.sourcesOf(SectionFormat.RESOURCES, SectionFormat.UNITS)) {
            String text = text(view, path);
            texts.put(path, text);
            for (String reference : ResourceSecrets.references(text)) {
                texts.put(ResourceSecrets.pathOf(reference), text(view, ResourceSecrets.pathOf(reference)));
            }
        }
        ConfigurationReader reader = new ConfigurationReader(path -> texts.getOrDefault(path, ""), _ -> {});
        return Resources.of(
                reader.read(SectionFormat.RESOURCES),
                reader.read(SectionFormat.UNITS),
                parse(SectionFormat.OPTIONS, ""),
                Map.of());
    }

    /** Refuses to replace a runtime file by hand while the cluster has HA resources. */
    static void requireReplaceable(TreeView view, String path) throws IOException, RefusedException, CommandFailure {
        if (RUNTIME.matcher(path).matches() && !resourcesOf(view).bySid().isEmpty()) {
            throw new CommandFailure("'" + path + "' cannot be replaced, because " + RUNTIME_REASON
                    + "; use 'ha-manager' to change what runs where");
        }
    }

    /** Returns why these files must not be replaced as a whole, or nothing if no HA service may be running by them. */
    static Optional<String> obstacleToRollback(TreeView view, boolean isDryRun) throws IOException, RefusedException {
        Resources resources = resourcesOf(view);
        Set<String> sids;
        try {
            sids = new HaAssignments(resources, ManagerStatusJson.parse(text(view, PveStore.MANAGER_STATUS))).mayRun();
        } catch (HaException damagedStatus) {
            sids = resources.bySid().keySet();
        }
        // A real restore follows the stop of pmxcfs, whereas a dry run usually precedes it.
        String advice =
                isDryRun ? "pve-cluster must run until HA is disarmed" : "If pve-cluster is stopped, start it now";
        return sids.isEmpty()
                ? Optional.empty()
                : Optional.of("HA services may be running, and the backup may place them on other nodes: "
                        + String.join(", ", sids)
                        + '\n' + advice
                        + ", or the watchdog may reset this node. 'quorate fs import' restores files while the services run."
                        + "\nFor a rollback, first stop each service with 'ha-manager set SID --state stopped', and run 'ha-manager crm-command disarm-ha freeze'."
                        + " When HA is disarmed, stop quorate-ha (or pve-ha-lrm and pve-ha-crm) on every node, and only then pve-cluster on this one."
                        + "\nIf you have verified that no node runs an HA service, pass --ha-is-stopped.");
    }

    @Override
    public boolean admits(String path, byte @Nullable [] content) {
        Optional<String> reason = reasonToSkip(path, content);
        reason.ifPresent(text -> System.err.println("skipped " + path + ": " + text));
        return reason.isEmpty();
    }

    private Optional<String> reasonToSkip(String path, byte @Nullable [] content) {
        if (RUNTIME.matcher(path).matches()) {
            return Optional.of(RUNTIME_REASON);
        }
        // The present list of resources may be kept, for example because the old one lacks a resource.
        if (content == null && PathNames.isBelow(path, ResourceSecrets.DIRECTORY)) {
            return Optional.of("an HA resource may still need this check or these parameters");
        }
        if (path.equals(RollingFile.NAME)) {
            return Optional.of("it would bring back an old rolling operation");
        }
        if (path.matches("priv/(off-nodes|boot-units|proving-nodes)(/.*)?")) {
            return Optional.of("it describes the nodes as they are now");
        }
        if (PathNames.isBelow(path, ClusterId.PATH.toString())) {
            return Optional.of("pmxcfs generates the cluster's ID, and it never changes");
        }
        if (path.startsWith("priv/lock/")) {
            return Optional.of("locks are never restored");
        }
        if (path.equals("corosync.conf") && !resources.bySid().isEmpty()) {
            return Optional.of("the HA manager counts votes by this file; edit the present one instead");
        }
        GuestConfigPath guest = GuestConfigPath.of(TreePath.of(path));
        String home = guest == null ? null : guestFiles.get(guest.vmid());
        if (home != null && (content == null || !home.equals(path))) {
            return Optional.of("the HA manager has this guest at " + home);
        }
        return Stream.of(SectionFormat.RESOURCES, SectionFormat.UNITS)
                .filter(format -> format.path().equals(path))
                .findFirst()
                .flatMap(
                        format -> lostResources(parse(format, content == null ? "" : SurrogateEscape.decode(content))));
    }

    private Optional<String> lostResources(SectionFile old) {
        List<String> lost = resources.bySid().values().stream()
                .filter(Resource::isManaged)
                .map(Resource::sid)
                .filter(sid -> SectionFormat.ofService(sid) == old.format()
                        && old.get(sid)
                                .filter(section -> Resource.of(section, null).isManaged())
                                .isEmpty())
                .toList();
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of("it would leave " + String.join(", ", lost)
                        + " unmanaged; if you want that, run 'ha-manager remove' first");
    }
}

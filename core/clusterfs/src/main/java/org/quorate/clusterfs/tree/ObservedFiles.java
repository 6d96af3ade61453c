package org.quorate.clusterfs.tree;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts the changes of the files that clients cache in parsed form. {@code .version} shows the counts (spec 60 §5.3).
 */
public final class ObservedFiles {
    /** The paths of the files, in the order in which they are shown. */
    public static final List<String> NAMES = List.of(
            "corosync.conf",
            "corosync.conf.new",
            "cluster-id",
            "storage.cfg",
            "multipath.cfg",
            "multipath-overrides.conf",
            "user.cfg",
            "domains.cfg",
            "notifications.cfg",
            "priv/notifications.cfg",
            "priv/shadow.cfg",
            "priv/acme/plugins.cfg",
            "priv/tfa.cfg",
            "priv/token.cfg",
            "priv/wg-keys.cfg",
            "datacenter.cfg",
            "vzdump.cron",
            "vzdump.conf",
            "jobs.cfg",
            "ha/crm_commands",
            "ha/manager_status",
            "ha/resources.cfg",
            "ha/rules.cfg",
            "ha/groups.cfg",
            "ha/fence.cfg",
            "status.cfg",
            "replication.cfg",
            "ceph.conf",
            "sdn/vnets.cfg",
            "sdn/zones.cfg",
            "sdn/controllers.cfg",
            "sdn/subnets.cfg",
            "sdn/ipams.cfg",
            "sdn/mac-cache.json",
            "sdn/pve-ipam-state.json",
            "sdn/dns.cfg",
            "sdn/fabrics.cfg",
            "sdn/route-maps.cfg",
            "sdn/prefix-lists.cfg",
            "sdn/.running-config",
            "virtual-guest/cpu-models.conf",
            "virtual-guest/profiles.cfg",
            "virtual-guest/used-guest-ids",
            "firewall/cluster.fw",
            "mapping/directory.cfg",
            "mapping/pci.cfg",
            "mapping/usb.cfg");

    private final Map<TreePath, Integer> counts = new LinkedHashMap<>();

    ObservedFiles() {
        NAMES.forEach(name -> counts.put(TreePath.of(name), 1));
    }

    /** Returns the counts in the order of {@code .version}. They are local to this process. */
    public Map<TreePath, Integer> counts() {
        return new LinkedHashMap<>(counts);
    }

    void touch(TreePath path) {
        counts.computeIfPresent(path, (observed, count) -> count + 1);
    }

    void touchAll() {
        counts.replaceAll((observed, count) -> count + 1);
    }

    /** Resets all counts to 1, which is what they show after the import into a new database. */
    void reset() {
        counts.replaceAll((observed, count) -> 1);
    }
}

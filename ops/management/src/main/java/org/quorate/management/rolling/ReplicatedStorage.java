package org.quorate.management.rolling;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.spi.FileAccess;

/** Finds out whether the storage of which this node holds a replica can do without the node. Each obstacle is a sentence. */
public record ReplicatedStorage(ManagedHost host) {
    /** The route on which a node reports this to the others. */
    public static final String PATH = NodeActivity.PATH + "/storage";

    static final String CEPH = "Ceph";
    static final String DRBD = "DRBD";

    /** The member of the answer with the obstacles of Ceph that the operator may accept. */
    static final String DEGRADED = "degraded";

    private static final String CHECK_UNIT = "quorate-rolling-check";
    private static final Path CHECK_SCRIPT = RollingJob.JOBS.resolveSibling("check");
    private static final int CHECK_SECONDS = 30;

    private static final Path BLOCK_DEVICES = Path.of("/sys/block");
    private static final Path DRBDSETUP = Path.of("/usr/sbin/drbdsetup");

    /** A device whose disk has failed is diskless too, but is no client. */
    private static final Pattern DRBD_FAULT = Pattern.compile(
            "\\bconnection:(?!Connected)\\w+|\\b(peer-)?disk:(?!UpToDate|Diskless\\s+(peer-)?client:yes)\\w+");

    /** Returns the kinds of replicated storage whose data this node holds. */
    List<String> kinds() throws IOException {
        List<String> kinds = new ArrayList<>();
        if (new CephNode(host).daemons().stream().anyMatch(daemon -> daemon.startsWith("osd."))) {
            kinds.add(CEPH);
        }
        if (hasDrbd()) {
            kinds.add(DRBD);
        }
        return kinds;
    }

    private boolean hasDrbd() throws IOException {
        FileAccess files = host.files();
        return files.isDirectory(BLOCK_DEVICES)
                && files.list(BLOCK_DEVICES).stream()
                        .anyMatch(device -> String.valueOf(device.getFileName()).startsWith("drbd"));
    }

    /**
     * Returns the answer of the route: the obstacles to this node's turn, by the kind of storage.
     *
     * @param reboots whether the turn stops the storage's daemons for certain
     */
    public JsonNode answer(boolean reboots) throws IOException {
        ObjectNode json = ApiJson.object();
        CephNode ceph = new CephNode(host);
        List<String> daemons = ceph.canAsk() ? ceph.daemons() : List.of();
        CephNode.Health health = ceph.health(daemons);
        health.degraded().forEach(json.putArray(DEGRADED)::add);
        health.absent().forEach(json.putArray(CEPH)::add);
        // A command may restart the daemons too, as an upgrade does. Only the operator knows that it does not.
        ceph.refusalsToStop(daemons).forEach(json.withArrayProperty(reboots ? CEPH : DEGRADED)::add);
        if (reboots && hasDrbd() && host.files().exists(DRBDSETUP)) {
            String status =
                    new String(host.programs().output(new byte[0], DRBDSETUP.toString(), "status", "--verbose"), UTF_8);
            DRBD_FAULT
                    .matcher(status)
                    .results()
                    .limit(1)
                    .forEach(fault -> json.putArray(DRBD)
                            .add("DRBD is not in sync (" + fault.group()
                                    + "); see 'drbdsetup status', or pass a --check of your own"));
        }
        return json;
    }

    /** Runs the operator's check outside the sandbox of quorate-api, and returns an obstacle unless it succeeds. */
    Optional<String> failureOf(String check) throws IOException {
        if (check.isEmpty()) {
            return Optional.empty();
        }
        // systemd would expand the variables in an argument.
        host.files().createParents(CHECK_SCRIPT);
        host.files().replace(CHECK_SCRIPT, check, "rw-------");
        boolean passes = host.programs()
                .succeeds(
                        "systemd-run",
                        "--quiet",
                        "--collect",
                        "--wait",
                        "--unit=" + CHECK_UNIT,
                        "--property=Type=oneshot",
                        "--property=TimeoutSec=" + CHECK_SECONDS,
                        "--property=KillSignal=SIGKILL",
                        "--setenv=HOME=/root",
                        "--setenv=QUORATE_NODE=" + host.name(),
                        "/bin/sh",
                        CHECK_SCRIPT.toString());
        return passes
                ? Optional.empty()
                : Optional.of("the --check hook does not succeed within " + CHECK_SECONDS + " s on node '" + host.name()
                        + "'; see 'journalctl -u " + CHECK_UNIT + "' there");
    }
}

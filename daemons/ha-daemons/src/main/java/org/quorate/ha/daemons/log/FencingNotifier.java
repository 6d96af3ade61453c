package org.quorate.ha.daemons.log;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import org.quorate.base.log.Level;
import org.quorate.ha.HaException;
import org.quorate.ha.daemons.guest.ProxmoxPerl;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ManagerStatusJson;
import org.quorate.ha.store.PveStore;

/** Reports fencing in the log, and through Proxmox's notification system where that is installed (spec 75 §12). */
public final class FencingNotifier {
    private final ProxmoxPerl perl;
    private final ClusterFileSystem files;
    private final Executor background;
    private final BiConsumer<Level, String> log;

    /**
     * Creates a notifier.
     *
     * @param background sends the notifications, because a mail server must not delay a recovery
     */
    public FencingNotifier(
            ProxmoxPerl perl, ClusterFileSystem files, Executor background, BiConsumer<Level, String> log) {
        this.perl = perl;
        this.files = files;
        this.background = background;
        this.log = log;
    }

    /** Reports that the fencing of a node has begun or has succeeded. This does not block. */
    public void report(String node, boolean succeeded, String text) {
        String prefix = succeeded ? "SUCCEED" : "FENCE";
        log.accept(Level.WARNING, prefix + ": " + text);
        background.execute(() -> {
            try {
                if (perl.canNotify()) {
                    ObjectNode data = clusterState()
                            .put("fence-prefix", prefix)
                            .put("fence-status", text)
                            .put("is-success", succeeded ? 1 : 0)
                            .put("failed-node", node);
                    perl.notifyOfFencing(node, data.toString());
                }
            } catch (IOException | HaException e) {
                log.accept(Level.WARNING, "could not notify: " + e.getMessage());
            }
        });
    }

    private ObjectNode clusterState() {
        ManagerStatus status =
                ManagerStatusJson.parse(files.read(PveStore.MANAGER_STATUS).orElse(""));
        ObjectNode data = JsonNodeFactory.instance
                .objectNode()
                .put("master-node", Objects.requireNonNullElse(status.masterNode, ""))
                .put("fence-timestamp", Objects.requireNonNullElse(status.timestamp, 0L));
        ArrayNode nodes = data.putArray("nodes");
        status.nodes.forEach(
                (name, state) -> nodes.addObject().put("node", name).put("status", state.word()));
        ArrayNode resources = data.putArray("resources");
        status.services.forEach((sid, entry) -> resources
                .addObject()
                .put("resource", sid)
                .put("state", entry.state.word())
                .put("node", entry.node)
                .put("running", entry.running ? 1 : 0));
        return data;
    }
}

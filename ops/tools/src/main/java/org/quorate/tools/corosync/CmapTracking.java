package org.quorate.tools.corosync;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.quorate.client.request.CmapRequests;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapValue;
import org.quorate.daemon.control.ClusterAccess.CmapMap;
import org.quorate.daemon.control.ClusterAccessException;
import org.quorate.tools.libqb.LibqbClusterAccess;

/**
 * Implements {@code corosync-cmapctl -t} and {@code -T} (spec 50 §16).
 *
 * @param printer prints the line for a key
 * @param labelled whether each line starts with the kind of change
 */
record CmapTracking(ToolEnvironment environment, BiConsumer<String, CmapValue> printer, boolean labelled) {
    /** Prints changes until the user quits or the daemon exits, and returns the exit status. */
    int run(LibqbClusterAccess access, CmapMap which, List<String> keys, boolean prefix) throws ClusterAccessException {
        CompletableFuture<Optional<String>> complaint = new CompletableFuture<>();
        CmapRequests<ClusterAccessException> map = access.watch(
                which,
                this::print,
                end -> complaint.complete(
                        Optional.of("Dispatch error " + end.status().csName())));
        for (String key : keys) {
            try {
                map.track(key, prefix, Cmap.Event.values());
            } catch (ClusterAccessException refused) {
                environment
                        .err()
                        .println("Failed to add tracking function. Error "
                                + refused.status().csName());
                return 1;
            }
        }
        if (labelled) {
            environment.out().println("Type \"q\" to finish");
        }
        Thread.ofPlatform().daemon().name("input").start(() -> complaint.complete(awaitQuit()));
        complaint.join().ifPresent(environment.err()::println);
        return 0;
    }

    private static Optional<String> awaitQuit() {
        try {
            int before = '\n';
            for (int next = System.in.read(); next >= 0 && !(before == '\n' && next == 'q'); next = System.in.read()) {
                before = next;
            }
            return Optional.empty();
        } catch (IOException unreadable) {
            return Optional.of("Can't read standard input: " + unreadable.getMessage());
        }
    }

    private void print(Cmap.Event event, String key, @Nullable CmapValue now, @Nullable CmapValue before) {
        CmapValue value = now == null ? before : now;
        if (value == null) {
            return;
        }
        String label = switch (event) {
            case ADDED -> "create> ";
            case MODIFIED -> "modify> ";
            case DELETED -> "delete> ";
        };
        environment.out().print(labelled ? label : "");
        printer.accept(key, value);
    }
}

package org.quorate.ha.daemons.linux;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.quorate.host.CephKernelClients;
import org.quorate.host.CephKernelClients.Mapping;

/**
 * Unmaps the RBD images of guests after Ceph has blocklisted this node's kernel client. A reset would have done that. After a
 * containment, they would keep that client alive, and no guest that needs the kernel's client could start here again.
 */
public final class DeadMappingCleaner {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final CephKernelClients clients;
    private final Consumer<String> log;
    private List<Mapping> suspects = List.of();
    private List<String> reported = List.of();

    DeadMappingCleaner(CephKernelClients clients, Consumer<String> log) {
        this.clients = clients;
        this.log = log;
    }

    /** Cleans for as long as this process runs. It has a thread of its own, because an unmap waits for Ceph. */
    public static void start(Consumer<String> log) {
        DeadMappingCleaner cleaner = new DeadMappingCleaner(CephKernelClients.LOCAL, log);
        Thread.ofPlatform().daemon().name("dead mappings").start(() -> {
            while (!Thread.currentThread().isInterrupted()) {
                cleaner.clean();
                LockSupport.parkNanos(INTERVAL.toNanos());
            }
        });
    }

    /** A mapping must be dead twice in a row, because a healthy one has no watch for a moment while the kernel renews it. */
    void clean() {
        List<String> messages = new ArrayList<>();
        List<Mapping> earlier = suspects;
        try {
            suspects = clients.deadMappings();
        } catch (IOException e) {
            suspects = List.of();
            messages.add("cannot find out whether Ceph has blocklisted this node - " + e.getMessage());
        }
        for (Mapping mapping : suspects) {
            // Proxmox VE maps the volumes of a guest again at its next start. Nothing would do that for other images.
            if (earlier.contains(mapping) && mapping.image().matches("(vm|base)-\\d+-.*")) {
                messages.add(unmap(mapping));
            }
        }
        messages.stream().filter(message -> !reported.contains(message)).forEach(log);
        reported = messages;
    }

    private String unmap(Mapping mapping) {
        String subject = "the dead mapping /dev/rbd" + mapping.id() + " of " + mapping.image();
        try {
            clients.unmap(mapping);
            return "removed " + subject;
        } catch (IOException e) {
            return "cannot remove " + subject + " - " + e.getMessage();
        }
    }
}

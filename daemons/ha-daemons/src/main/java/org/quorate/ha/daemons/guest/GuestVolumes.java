package org.quorate.ha.daemons.guest;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.quorate.ha.config.GuestVolume;

/** Finds out whether the volumes of a guest can be read. Any thread may call it. */
final class GuestVolumes {
    private final ProxmoxPerl perl;
    private final Duration timeout;

    /** A read from a dead multipath device cannot be killed, so a guest gets no further one while its last has not ended. */
    private final Map<String, FutureTask<Boolean>> reads = new ConcurrentHashMap<>();

    GuestVolumes(ProxmoxPerl perl, Duration timeout) {
        this.perl = perl;
        this.timeout = timeout;
    }

    /** Returns why a volume of the guest with this file cannot be read. */
    Optional<String> problem(String sid, String file) {
        List<String> arguments = new ArrayList<>(List.of("read"));
        GuestVolume.current(file).stream()
                .filter(GuestVolume::isDisk)
                .map(GuestVolume::source)
                .forEach(arguments::add);
        FutureTask<Boolean> read = new FutureTask<>(() -> {
            try {
                perl.runTask(arguments, _ -> {});
                return true;
            } finally {
                reads.remove(sid);
            }
        });
        if (reads.putIfAbsent(sid, read) != null) {
            return Optional.of("an earlier read still hangs");
        }
        Thread.ofPlatform().daemon().name("guest-volumes").start(read);
        try {
            read.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return Optional.empty();
        } catch (TimeoutException e) {
            return Optional.of("a read has not ended within " + timeout.toSeconds() + " s");
        } catch (ExecutionException e) {
            return Optional.of(String.valueOf((e.getCause() == null ? e : e.getCause()).getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("the read was interrupted");
        }
    }
}

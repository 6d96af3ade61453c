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
import java.util.regex.Pattern;

/** Finds out whether the volumes of a guest can be read. Any thread may call it. */
final class GuestVolumes {
    /** A drive or a mount point. Its volume is the value without a key, or that of {@code file} or {@code volume}. */
    private static final Pattern VOLUME = Pattern.compile(
            "^(?:(?:ide|sata|scsi|virtio|efidisk|tpmstate|mp)[0-9]+|rootfs):[ \\t]*(?:[^,\\n]*=[^,\\n]*,)*?(?:file=|volume=)?([^,=\\n]+)(?:,|$)",
            Pattern.MULTILINE);

    private final ProxmoxPerl perl;
    private final Duration timeout;

    /** A read from a dead multipath device cannot be killed, so a guest gets no further one while its last has not ended. */
    private final Map<String, FutureTask<Boolean>> reads = new ConcurrentHashMap<>();

    GuestVolumes(ProxmoxPerl perl, Duration timeout) {
        this.perl = perl;
        this.timeout = timeout;
    }

    /** Returns the volumes and paths in the main part of a guest's file. */
    static List<String> in(String file) {
        return VOLUME.matcher(file.split("(?m)^\\[", 2)[0])
                .results()
                .map(line -> line.group(1).strip())
                .filter(volume -> !volume.equals("none") && !volume.equals("cdrom"))
                .toList();
    }

    /** Returns why a volume of the guest with this file cannot be read. */
    Optional<String> problem(String sid, String file) {
        List<String> arguments = new ArrayList<>(List.of("read"));
        arguments.addAll(in(file));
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

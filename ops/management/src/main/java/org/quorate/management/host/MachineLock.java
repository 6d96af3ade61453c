package org.quorate.management.host;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.host.StandardPaths;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.spi.FileAccess;

/** One change at a time on this machine (spec 70 §1.8). It ends with its process. */
public final class MachineLock {
    /** Longer than the original's 10 s, for a change returns only when the engines run with it. */
    static final int PATIENCE_SECONDS = 60;

    private static final Path FILE = StandardPaths.PVECM_LOCK;

    private MachineLock() {}

    public static FileAccess.Lock take(Machine machine, Operator operator) throws IOException {
        FileAccess.Lock lock = takeIfFree(machine);
        if (lock != null) {
            return lock;
        }
        operator.warn("trying to acquire lock...");
        List<FileAccess.Lock> taken = new ArrayList<>();
        if (!machine.time().upTo(PATIENCE_SECONDS, () -> {
            FileAccess.Lock free = takeIfFree(machine);
            return free != null && taken.add(free);
        })) {
            throw new Refusal("can't lock file '" + FILE + "' - got timeout");
        }
        operator.warn(" OK");
        return taken.getFirst();
    }

    /** {@code null} if somebody has it. */
    public static FileAccess.@Nullable Lock takeIfFree(Machine machine) throws IOException {
        return machine.files().tryLock(FILE);
    }
}

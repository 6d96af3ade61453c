package org.quorate.management.host;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.posix.file.ExclusiveLock;

/** One change at a time on this machine (spec 70 §1.8). It ends with its process. */
public final class MachineLock {
    /** Longer than the original's 10 s, for a change returns only when the engines run with it. */
    static final int PATIENCE_SECONDS = 60;

    private static final Path FILE = Path.of("/var/lock/pvecm.lock");

    private MachineLock() {}

    public static ExclusiveLock take(Operator operator) throws IOException {
        ExclusiveLock lock = ExclusiveLock.open(FILE);
        try {
            if (lock.tryLock() != 0) {
                operator.warn("trying to acquire lock...");
                if (!Waiting.upTo(PATIENCE_SECONDS, () -> lock.tryLock() == 0)) {
                    throw new Refusal("can't lock file '" + FILE + "' - got timeout");
                }
                operator.warn(" OK");
            }
            return lock;
        } catch (IOException e) {
            lock.close();
            throw e;
        }
    }

    /** {@code null} if somebody has it. */
    public static @Nullable ExclusiveLock takeIfFree() throws IOException {
        ExclusiveLock lock = ExclusiveLock.open(FILE);
        if (lock.tryLock() == 0) {
            return lock;
        }
        lock.close();
        return null;
    }
}

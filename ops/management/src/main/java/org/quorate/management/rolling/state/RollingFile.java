package org.quorate.management.rolling.state;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.host.ClusterWideLock;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.ManagedHost;

/** Reads and changes the cluster's one {@link RollingState}. The file stays after its operation has ended. */
public record RollingFile(ManagedHost host) {
    /** The path below {@code /etc/pve}. Only root can write there, which matters because the file has commands. */
    public static final String NAME = "priv/rolling.json";

    public static final Path PATH = EtcPve.ROOT.resolve(NAME);

    /** The file with the {@link RollingDetails}. */
    public static final Path DETAILS = PATH.resolveSibling("rolling-details.json");

    /**
     * Refuses a cluster change during a rolling operation. Nothing is refused without quorum, because the operation
     * can then neither advance nor be aborted, and the change may be the repair.
     */
    public static void requireNone(ManagedHost host) throws IOException {
        if (host.files().exists(PATH) && host.etcPve().isQuorate()) {
            Optional<RollingState> state = new RollingFile(host).read();
            if (state.isPresent() && !state.get().status().hasEnded()) {
                throw new OperationException(state.get().summary()
                        + "; see 'quorate rolling status', and let it finish or run 'quorate rolling abort'");
            }
        }
    }

    public Optional<RollingState> read() throws IOException {
        return RollingState.parse(host.files().text(PATH), host.files().text(DETAILS));
    }

    /** Takes the lock under which the file is read and then written. The caller must hold the machine's lock. */
    public ClusterWideLock lock(OperatorConsole console) throws IOException {
        return ClusterWideLock.take(host, "rolling", console);
    }

    /** Writes a new operation. Its details come first, so that no node begins without them. */
    public void begin(RollingState state, long formerRevision, ClusterWideLock lock) throws IOException {
        lock.renew();
        host.etcPve().write(DETAILS, state.formatDetails());
        writeState(state, formerRevision);
    }

    /**
     * Writes the state that follows the stored one. Its details come last, so that an interruption is never accepted unless the
     * operation has paused for it.
     */
    public void write(RollingState stored, RollingState next, long formerRevision, ClusterWideLock lock)
            throws IOException {
        lock.renew();
        writeState(next, formerRevision);
        if (!next.details().equals(stored.details())) {
            host.etcPve().write(DETAILS, next.formatDetails());
        }
    }

    /** The revision is above the given one. The time keeps revisions growing if the file is lost. */
    private void writeState(RollingState state, long formerRevision) throws IOException {
        host.etcPve()
                .write(
                        PATH,
                        state.format(Math.max(formerRevision + 1, host.time().millis())));
    }
}

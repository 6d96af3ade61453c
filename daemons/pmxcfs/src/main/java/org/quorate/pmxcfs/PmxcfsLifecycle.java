package org.quorate.pmxcfs;

import java.util.OptionalInt;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.log.Domain;
import org.quorate.host.HeapShrinker;
import org.quorate.host.ModuleJars;
import org.quorate.host.ServiceProblem;
import org.quorate.pmxcfs.files.Owner;
import org.quorate.posix.PosixException;
import org.quorate.posix.file.ExclusiveFileLock;
import org.quorate.posix.local.SystemdNotify;
import org.quorate.posix.process.Daemonizer;
import org.quorate.posix.process.UnixAccounts;

/**
 * A running file system together with the files that mark it as running: the lock, the pid file and the restart flag
 * (spec 60 §1.3).
 */
final class PmxcfsLifecycle implements AutoCloseable {
    private static final int UMASK = 027;
    private static final String DEFAULT_GROUP = "www-data";

    private final PmxcfsRuntimeFiles files;
    private final ExclusiveFileLock lock;
    private final PmxcfsServices running;
    private final PmxcfsLogger log;

    private PmxcfsLifecycle(
            PmxcfsRuntimeFiles files, ExclusiveFileLock lock, PmxcfsServices running, PmxcfsLogger log) {
        this.files = files;
        this.lock = lock;
        this.running = running;
        this.log = log;
    }

    static PmxcfsLifecycle start(PmxcfsOptions options, HeapShrinker heap, PmxcfsLogger log)
            throws PmxcfsStartException, InterruptedException {
        LocalNodeIdentity node = LocalNodeIdentity.of(options);
        log.log(
                Domain.MAIN,
                Level.NOTICE,
                "resolved node name '%s' to '%s' for default node IP address".formatted(node.name(), node.address()));
        Owner owner = owner(options);
        int _ = Daemonizer.umask(UMASK);
        PmxcfsRuntimeFiles files = new PmxcfsRuntimeFiles(options, owner, log);
        files.makeDirectories();
        ExclusiveFileLock lock = files.lock();
        log.remember(EventData.of(EventCode.STARTED), "starting");
        try {
            return new PmxcfsLifecycle(files, lock, run(options, node, owner, files, heap, log), log);
        } catch (PmxcfsStartException | RuntimeException | Error e) {
            lock.close();
            throw e;
        }
    }

    private static PmxcfsServices run(
            PmxcfsOptions options,
            LocalNodeIdentity node,
            Owner owner,
            PmxcfsRuntimeFiles files,
            HeapShrinker heap,
            PmxcfsLogger log)
            throws PmxcfsStartException {
        PmxcfsServices running = PmxcfsServices.start(options, node, owner, files, heap, log);
        try {
            files.writePid();
        } catch (PmxcfsStartException | RuntimeException | Error e) {
            running.close();
            throw e;
        }
        files.removeRestartFlag();
        return running;
    }

    /**
     * Returns the owner of all files. For root the group defaults to that of pmxcfs; other users get their own user and
     * group.
     */
    private static Owner owner(PmxcfsOptions options) throws PmxcfsStartException {
        int user = UnixAccounts.effectiveUser();
        if (options.group() == null && user != Owner.ROOT) {
            return new Owner(user, UnixAccounts.effectiveGroup());
        }
        String name = options.group() == null ? DEFAULT_GROUP : options.group();
        OptionalInt group = UnixAccounts.gidOf(name);
        if (group.isEmpty()) {
            throw new PmxcfsStartException(ServiceProblem.FAILED, "Unable to get " + name + " group ID");
        }
        return new Owner(user, group.getAsInt());
    }

    PmxcfsServices.State state() {
        return running.state();
    }

    boolean hasClosedDatabase() {
        return running.hasClosedDatabase();
    }

    /** Shuts the file system down cleanly. */
    @Override
    public void close() {
        files.setRestartFlag();
        log.log(EventData.of(EventCode.STOPPED), Domain.MAIN, Level.NOTICE, "teardown filesystem");
        try {
            running.close();
        } finally {
            files.removePid();
            lock.close();
        }
    }

    /**
     * Notifies systemd, if it started this process, that the file system is mounted, and feeds its watchdog from then
     * on.
     */
    void notifySystemd() throws PmxcfsStartException {
        ModuleJars.keepOpen(reason -> log.log(Domain.MAIN, Level.DEBUG, reason));
        SystemdNotify systemd = SystemdNotify.fromEnvironment();
        try {
            systemd.ready();
        } catch (PosixException e) {
            throw new PmxcfsStartException("cannot notify systemd of the start: " + e.getMessage(), e);
        }
        systemd.feedWatchdog(
                running.owner(),
                e -> log.log(Domain.MAIN, Level.WARNING, "cannot notify systemd's watchdog: " + e.errnoText()));
    }
}

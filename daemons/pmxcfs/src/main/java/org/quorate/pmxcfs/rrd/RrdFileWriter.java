package org.quorate.pmxcfs.rrd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.rrd.RrdSample;
import org.quorate.clusterfs.status.SampleListener;
import org.quorate.host.ProxmoxVersion;

/**
 * Writes the nodes' load statistics to RRD files on its own thread, through rrdcached if that responds and otherwise
 * through rrdtool. Samples come from the owner thread, which never blocks, so they wait in a {@link SampleBacklog} while neither program works.
 */
public final class RrdFileWriter implements SampleListener, AutoCloseable {
    private static final long RETRY_MILLIS = 500;

    /** How often one sample may break the connection to rrdcached. A restart of rrdcached does that once. */
    private static final int MOST_BREAKS = 3;

    private static final long RESTART_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long END_MILLIS = 1000;

    /**
     * The locations of the files and programs.
     *
     * @param directory the directory of all RRD files
     * @param socket the socket of rrdcached
     * @param rrdtool the rrdtool program
     */
    public record Settings(Path directory, Path socket, String rrdtool) {
        /** The machine-wide defaults, as in pmxcfs. */
        public static final Settings MACHINES =
                new Settings(Path.of("/var/lib/rrdcached/db"), Path.of("/var/run/rrdcached.sock"), "rrdtool");

        public Settings withDirectory(Path other) {
            return new Settings(other, socket, rrdtool);
        }

        public Settings withSocket(Path other) {
            return new Settings(directory, other, rrdtool);
        }
    }

    /** Returns the version of Proxmox's package pve-cluster, or an empty string. */
    @FunctionalInterface
    interface PveClusterVersion {
        String get() throws IOException;
    }

    private final Settings settings;
    private final LogSink log;
    private final PveClusterVersion version;
    private final SampleBacklog waiting = new SampleBacklog();
    private final Thread thread;
    private volatile @Nullable RrdcachedClient cached;
    private volatile @Nullable RrdtoolProcess tool;
    private boolean saidThatNoneIsKept;
    private long failedStartNanos;
    private int breaks;

    private RrdFileWriter(Settings settings, PveClusterVersion version, LogSink log) {
        this.version = version;
        this.settings = settings;
        this.log = log;
        this.thread = Thread.ofPlatform().daemon().name("RRD writer").unstarted(this::run);
    }

    /** Starts the thread. No file is created before the first sample. */
    public static RrdFileWriter start(Settings settings, LogSink log) {
        return start(settings, ProxmoxVersion::ofPveCluster, log);
    }

    static RrdFileWriter start(Settings settings, PveClusterVersion version, LogSink log) {
        RrdFileWriter files = new RrdFileWriter(settings, version, log);
        files.thread.start();
        return files;
    }

    @Override
    public void sampled(String name, String text) {
        if (waiting.add(new SampleBacklog.Entry(name, text))) {
            log.log(Domain.STATUS, Level.NOTICE, "RRD updates are dropped: rrdcached or rrdtool is not responding");
        }
    }

    private void run() {
        try {
            for (SampleBacklog.Entry next = waiting.take(); next != null; next = waiting.take()) {
                keep(next.name(), next.text());
            }
        } catch (InterruptedException end) {
            Thread.currentThread().interrupt();
        }
    }

    private void keep(String name, String text) throws InterruptedException {
        RrdSample parsed = RrdSample.of(name, text);
        if (parsed == null) {
            log.log(Domain.STATUS, Level.CRIT, "RRD update error: unknown/wrong key " + name);
            return;
        }
        RrdSample sample = isOnVe8() ? parsed.forVe8() : parsed;
        Path file = settings.directory().resolve(sample.file());
        if (!sample.isWellFormed()) {
            say("RRD update error %s: expected a timestamp followed by values: %s".formatted(file, text));
            return;
        }
        breaks = 0;
        // The package of rrdcached creates the directory. Without it, nothing is going to want the samples.
        while (!write(file, sample) && breaks < MOST_BREAKS && Files.isDirectory(settings.directory())) {
            Thread.sleep(RETRY_MILLIS);
        }
    }

    /** This is asked for each sample, because an upgrade to Proxmox VE 9 need not restart this process. */
    private boolean isOnVe8() {
        try {
            return version.get().matches("[1-8]\\..*");
        } catch (IOException e) {
            say("RRD update error: cannot tell the release of Proxmox VE: " + e.getMessage());
            return false;
        }
    }

    /** Returns whether a program has accepted or refused the sample. */
    private boolean write(Path file, RrdSample sample) {
        RrdcachedClient daemon = connected();
        if (daemon != null && keepBy(daemon, file, sample)) {
            return true;
        }
        RrdtoolProcess program = started();
        if (program != null) {
            try {
                make(program, file, sample);
                String refusal = program.update(file, sample);
                if (refusal != null) {
                    say("RRD update error %s: %s".formatted(file, refusal));
                }
            } catch (IOException broken) {
                program.close();
                tool = null;
                say("RRD update error %s: %s".formatted(file, broken.getMessage()));
            }
        }
        return program != null || cached != null;
    }

    /** Sends a sample to rrdcached, and returns whether it was accepted. */
    private boolean keepBy(RrdcachedClient daemon, Path file, RrdSample sample) {
        try {
            make(daemon, file, sample);
            String refusal = daemon.update(file, sample);
            if (refusal == null) {
                return true;
            }
            say("RRDC update error %s: %s".formatted(file, refusal));
        } catch (IOException broken) {
            daemon.close();
            cached = null;
            breaks++;
            say("RRDC update error %s: %s".formatted(file, broken.getMessage()));
        }
        return false;
    }

    private void make(RrdBackend program, Path file, RrdSample sample) throws IOException {
        if (Files.exists(file)) {
            return;
        }
        Path directory = file.getParent();
        if (directory != null) {
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-x---")));
        }
        ZoneId zone = ZoneId.systemDefault();
        String refusal = program.create(
                file, sample, LocalDate.now(zone).atStartOfDay(zone).toEpochSecond());
        if (refusal != null) {
            say("RRD create error %s: %s".formatted(file, refusal));
        }
    }

    private @Nullable RrdcachedClient connected() {
        RrdcachedClient present = cached;
        if (present == null) {
            try {
                present = RrdcachedClient.connect(settings.socket());
                cached = present;
                saidThatNoneIsKept = false;
            } catch (IOException none) {
                return null;
            }
        }
        return present;
    }

    private @Nullable RrdtoolProcess started() {
        RrdtoolProcess present = tool;
        // A failed start is repeated only now and then, because each attempt forks.
        if (present == null && (!saidThatNoneIsKept || System.nanoTime() - failedStartNanos > RESTART_NANOS)) {
            try {
                present = RrdtoolProcess.start(settings.rrdtool());
                tool = present;
            } catch (IOException none) {
                failedStartNanos = System.nanoTime();
                if (!saidThatNoneIsKept) {
                    saidThatNoneIsKept = true;
                    say("RRD files are not written: rrdcached is not listening at %s, and %s is not installed"
                            .formatted(settings.socket(), settings.rrdtool()));
                }
            }
        }
        return present;
    }

    private void say(String text) {
        log.log(Domain.STATUS, Level.NOTICE, text);
    }

    /** Stops the thread after allowing one second for the queued samples. */
    @Override
    public void close() {
        waiting.close();
        try {
            thread.join(END_MILLIS);
            if (thread.isAlive()) {
                thread.interrupt();
                thread.join(END_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        RrdcachedClient daemon = cached;
        if (daemon != null) {
            daemon.close();
        }
        RrdtoolProcess program = tool;
        if (program != null) {
            program.close();
        }
    }
}

package org.quorate.runtime.host;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.config.host.AccountLookupResult;
import org.quorate.config.host.FileReadResult;
import org.quorate.config.host.HostEnvironment;
import org.quorate.config.host.SystemError;

/**
 * Lets the node's thread read its configuration although the disk or the name service may hang. During an
 * {@link #attempt}, another thread makes the queries. An attempt that runs out of time is abandoned, and the next one
 * gets the same answers as far as they have arrived. Outside an attempt, the caller makes the queries itself.
 */
public final class TimeLimitedHostEnvironment implements HostEnvironment, AutoCloseable {
    /** The name of the thread that makes the queries. */
    public static final String THREAD = "reload";

    /** Attempts are repeated often, so the later ones may take only a small share of the ring's time. */
    private static final long REPEAT_LIMIT_NANOS = 10_000_000;

    private static final class OutOfTimeException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private final HostEnvironment host;
    private final ExecutorService thread = DiskThreads.executor(THREAD);
    private final Map<String, CompletableFuture<?>> answers = new HashMap<>();
    private boolean isAttempting;
    private long remainingNanos;

    public TimeLimitedHostEnvironment(HostEnvironment host) {
        this.host = host;
    }

    /**
     * Runs a computation that queries this host and has no side effects.
     *
     * @param limit the time that all queries of a first attempt may take together
     * @return the result, or nothing if the caller must repeat the attempt later
     */
    public <T> Optional<T> attempt(Duration limit, Supplier<T> computation) {
        if (!answers.values().stream().allMatch(Future::isDone)) {
            return Optional.empty();
        }
        remainingNanos = answers.isEmpty() ? limit.toNanos() : REPEAT_LIMIT_NANOS;
        isAttempting = true;
        try {
            T result = computation.get();
            answers.clear();
            return Optional.of(result);
        } catch (OutOfTimeException unfinished) {
            return Optional.empty();
        } finally {
            isAttempting = false;
        }
    }

    @SuppressWarnings("unchecked") // The question names the method, and so determines the type of the answer.
    private <T> T query(String question, Supplier<T> call) {
        if (!isAttempting) {
            return call.get();
        }
        long began = System.nanoTime();
        CompletableFuture<?> answer =
                answers.computeIfAbsent(question, _ -> CompletableFuture.supplyAsync(call, thread));
        if (!DiskThreads.await(answer, remainingNanos)) {
            throw new OutOfTimeException();
        }
        remainingNanos -= System.nanoTime() - began;
        return (T) answer.join();
    }

    @Override
    public FileReadResult read(String path) {
        return query("read " + path, () -> host.read(path));
    }

    @Override
    public List<String> listFiles(String directory) {
        return query("list " + directory, () -> host.listFiles(directory));
    }

    @Override
    public @Nullable SystemError enterDirectory(String directory) {
        return query("enter " + directory, () -> Optional.ofNullable(host.enterDirectory(directory)))
                .orElse(null);
    }

    @Override
    public @Nullable SystemError openLogFile(String path) {
        return query("log " + path, () -> Optional.ofNullable(host.openLogFile(path)))
                .orElse(null);
    }

    @Override
    public String hostName() {
        return query("host name", () -> host.hostName());
    }

    @Override
    public List<IpAddress> interfaceAddresses() {
        return query("interfaces", () -> host.interfaceAddresses());
    }

    @Override
    public List<IpAddress> resolve(String name) {
        return query("resolve " + name, () -> host.resolve(name));
    }

    @Override
    public String nameOf(IpAddress address) {
        return query("name of " + address, () -> host.nameOf(address));
    }

    @Override
    public AccountLookupResult user(String name) {
        return query("user " + name, () -> host.user(name));
    }

    @Override
    public AccountLookupResult group(String name) {
        return query("group " + name, () -> host.group(name));
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}

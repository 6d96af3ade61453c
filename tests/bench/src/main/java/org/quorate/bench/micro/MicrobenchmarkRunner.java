package org.quorate.bench.micro;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/**
 * Runs the benchmarks of this package, each in a JVM with the daemon's compiler settings, and compares the crypto with
 * OpenSSL.
 */
public final class MicrobenchmarkRunner {
    private static final int WARM_UPS = 2;
    private static final int ITERATIONS = 3;

    private MicrobenchmarkRunner() {}

    /**
     * Runs the benchmarks and prints their results.
     *
     * @param millis how long each benchmark is measured, after a warm-up of two thirds of that time
     */
    public static void measure(long millis, PrintStream out) {
        Collection<RunResult> results = run(TimeValue.milliseconds(millis / ITERATIONS));
        long seconds = Math.max(1, millis / ITERATIONS / 1000);
        Map<Integer, Double> hmacNanos = new HashMap<>();
        out.printf("one core, the daemon's compiler settings; OpenSSL: aes-256-cbc, hmac(sha256), in sequence%n%n");
        out.printf("  %-22s %10s %8s %8s %8s %8s %7s%n", "", "ns", "MB/s", "AES", "HMAC", "both", "ratio");
        for (RunResult result : results) {
            String name = result.getParams().getBenchmark().replaceFirst(".*\\.(\\w+)Benchmark\\.", "$1 ");
            double nanos = result.getPrimaryResult().getStatistics().getPercentile(50);
            if (!result.getParams().getBenchmark().startsWith(CryptoBenchmark.class.getName())) {
                out.printf("  %-22s %10.1f%n", name, nanos);
                continue;
            }
            int bytes = Integer.parseInt(result.getParams().getParam("bytes"));
            double cipher = name.endsWith("open")
                    ? OpensslSpeed.nanos(bytes, seconds, "-decrypt", "-evp", "aes-256-cbc")
                    : OpensslSpeed.nanos(bytes, seconds, "-evp", "aes-256-cbc");
            double hmac =
                    hmacNanos.computeIfAbsent(bytes, size -> OpensslSpeed.nanos(size, seconds, "-hmac", "sha256"));
            double megabytesInNanos = bytes * 1e3;
            out.printf(
                    "  %-22s %10.1f %8.0f %8.0f %8.0f %8.0f %7.2f%n",
                    name + " " + bytes + " B",
                    nanos,
                    megabytesInNanos / nanos,
                    megabytesInNanos / cipher,
                    megabytesInNanos / hmac,
                    megabytesInNanos / (cipher + hmac),
                    (cipher + hmac) / nanos);
        }
    }

    private static Collection<RunResult> run(TimeValue iteration) {
        Path jvm = Path.of(
                Objects.requireNonNull(
                        System.getProperty("interop.sources"),
                        "the property interop.sources must name the source tree"),
                "packaging/jvm");
        var options = new OptionsBuilder()
                .mode(Mode.AverageTime)
                .timeUnit(TimeUnit.NANOSECONDS)
                .forks(1)
                .warmupIterations(WARM_UPS)
                .warmupTime(iteration)
                .measurementIterations(ITERATIONS)
                .measurementTime(iteration)
                .shouldFailOnError(true)
                .jvmArgs(
                        "@" + jvm.resolve("common.args"),
                        "@" + jvm.resolve("daemon.args"),
                        "-XX:CompilerDirectivesFile=" + jvm.resolve("compiler.json"),
                        // JMH itself uses sun.misc.Unsafe.
                        "--sun-misc-unsafe-memory-access=allow")
                .build();
        try {
            return new Runner(options, OutputFormatFactory.createFormatInstance(System.err, VerboseMode.NORMAL)).run();
        } catch (RunnerException e) {
            throw new IllegalStateException("a microbenchmark failed", e);
        }
    }
}

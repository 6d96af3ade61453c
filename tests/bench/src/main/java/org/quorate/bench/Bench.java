package org.quorate.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.bench.micro.MicrobenchmarkRunner;
import org.quorate.system.SystemTestPrerequisites;

/** Implements the command {@code tests/bench/run}. */
public final class Bench {
    private static final int USAGE_ERROR = 64;

    private Bench() {}

    public static void main(String[] args) {
        if (List.of(args).contains("--help")) {
            System.out.print(BenchOptions.USAGE);
            return;
        }
        BenchOptions options;
        try {
            options = BenchOptions.parse(args);
        } catch (IllegalArgumentException e) {
            System.err.println("bench: " + e.getMessage() + "\ntests/bench/run --help lists the options");
            System.exit(USAGE_ERROR);
            return;
        }
        switch (options.suite()) {
            case RING -> compare(options, RingBenchmark::measure, clients(options));
            case FAILURES -> compare(options, FailoverBenchmark::measure, clients(options));
            case CLIENT_LIMIT -> compare(options, ClientLimitBenchmark::measure, clients(options));
            case FILES -> compareAll(options, PmxcfsBenchmark::measure, fileSystems(options));
            case IDLE -> compareAll(options, IdleRingBenchmark::measure, "no clients; all rings run at the same time");
            case NODE ->
                compareAll(options, IdleNodeBenchmark::measure, "the averages of three Debian machines in containers");
            case MICRO -> MicrobenchmarkRunner.measure(options.floodMillis(), System.out);
        }
        System.exit(0);
    }

    /** Measures the rounds one after the other. */
    private static void compare(BenchOptions options, Consumer<BenchRound> run, String method) {
        compareAll(options, rounds -> rounds.forEach(round -> run.accept(round.announced())), method);
    }

    /** @param run receives the rounds of one cluster size in their order, in which the kinds alternate */
    private static void compareAll(BenchOptions options, Consumer<List<BenchRound>> run, String method) {
        requirePrerequisites();
        BenchResultTable results = new BenchResultTable();
        for (int nodes : options.nodes()) {
            List<BenchCandidate> kinds = options.kinds().stream()
                    .filter(kind -> kind.nodes() == nodes)
                    .toList();
            run.accept(rounds(options, kinds, results));
            System.out.printf(
                    "%d nodes in namespaces on one bridge, %d CPUs, %d round(s), %.1f s per measurement%n%s%n",
                    nodes,
                    Runtime.getRuntime().availableProcessors(),
                    options.rounds(),
                    options.floodMillis() / 1e3,
                    method);
            results.print(kinds, System.out);
            System.out.println();
        }
        options.plot().ifPresent(file -> write(file, ScalingPlot.of(options, results)));
    }

    private static List<BenchRound> rounds(BenchOptions options, List<BenchCandidate> kinds, BenchResultTable results) {
        List<BenchRound> rounds = new ArrayList<>();
        for (BenchOptions.Crypto crypto : options.cryptos()) {
            for (int number = 1; number <= options.rounds(); number++) {
                for (BenchCandidate benchCandidate : kinds) {
                    rounds.add(new BenchRound(options, number, benchCandidate, crypto, results));
                }
            }
        }
        return rounds;
    }

    private static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            System.err.println("bench: cannot write " + file + ": " + e);
            System.exit(1);
        }
    }

    private static void requirePrerequisites() {
        Optional<String> missing = SystemTestPrerequisites.missing();
        if (missing.isPresent()) {
            System.err.println("bench: " + missing.get());
            System.exit(1);
        }
    }

    private static String fileSystems(BenchOptions options) {
        return options.originalPmxcfs()
                        .map(program -> program + " on corosync nodes, quorate pmxcfs on Quorate nodes")
                        .orElse("quorate pmxcfs on each node, with corosync or Quorate")
                + "; through the mount of node 1";
    }

    private static String clients(BenchOptions options) {
        String ofDaemons = options.controlSocket()
                ? "clients of daemons: corosync through libcpg, Quorate through the control socket's cpg stream"
                : "clients of daemons: the same C program on libcpg";
        return options.kinds().stream().allMatch(kind -> kind.program().isDaemon())
                ? ofDaemons
                : ofDaemons
                        + "; embedded and JGroups: a Java program that embeds the node; JGroups encrypts, but has no HMAC";
    }
}

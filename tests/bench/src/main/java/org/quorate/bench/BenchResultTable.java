package org.quorate.bench;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects all measured values, and prints their medians side by side. */
final class BenchResultTable {
    private final Map<BenchOptions.Crypto, Map<String, Map<BenchCandidate, List<Double>>>> values =
            new EnumMap<>(BenchOptions.Crypto.class);

    void add(BenchOptions.Crypto crypto, String what, BenchCandidate benchCandidate, double value) {
        row(crypto, what, benchCandidate).add(value);
    }

    private List<Double> row(BenchOptions.Crypto crypto, String what, BenchCandidate benchCandidate) {
        return values.computeIfAbsent(crypto, c -> new LinkedHashMap<>())
                .computeIfAbsent(what, w -> new HashMap<>())
                .computeIfAbsent(benchCandidate, k -> new ArrayList<>());
    }

    /** Adds a value to a row that shows the maximum instead of the median. */
    void addWorst(BenchOptions.Crypto crypto, String what, BenchCandidate benchCandidate, double value) {
        List<Double> row = row(crypto, "worst " + what, benchCandidate);
        double worst = row.isEmpty() ? value : Math.max(value, row.removeFirst());
        row.add(worst);
    }

    /** Returns the median of a row's values, or NaN if there are none. */
    double medianOf(BenchOptions.Crypto crypto, String what, BenchCandidate benchCandidate) {
        return median(values.getOrDefault(crypto, Map.of())
                .getOrDefault(what, Map.of())
                .getOrDefault(benchCandidate, List.of()));
    }

    /** @param contenders the columns in order; ratios are relative to the first */
    void print(List<BenchCandidate> contenders, PrintStream out) {
        values.forEach((crypto, rows) -> {
            out.printf("%ncrypto %s/%s%n  %-42s", crypto.cipher, crypto.hash, "median");
            out.printf(" %12s", contenders.getFirst().heading());
            contenders.stream()
                    .skip(1)
                    .forEach(benchCandidate -> out.printf(" %12s %7s", benchCandidate.heading(), "ratio"));
            out.println();
            rows.forEach((what, measured) -> {
                if (contenders.stream().noneMatch(measured::containsKey)) {
                    return;
                }
                List<Double> medians = contenders.stream()
                        .map(benchCandidate -> medianOf(crypto, what, benchCandidate))
                        .toList();
                double first = medians.getFirst();
                out.printf("  %-42s %12s", what, format(first));
                medians.stream()
                        .skip(1)
                        .forEach(value -> out.printf(" %12s %7s", format(value), format(value / first)));
                out.println();
            });
        });
    }

    static double median(List<Double> values) {
        if (values.isEmpty()) {
            return Double.NaN;
        }
        List<Double> sorted = values.stream().sorted().toList();
        int middle = sorted.size() / 2;
        return sorted.size() % 2 == 1 ? sorted.get(middle) : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
    }

    private static String format(double value) {
        if (!Double.isFinite(value)) {
            return "-";
        }
        return value >= 1000
                ? "%.0f".formatted(value)
                : value >= 10 ? "%.1f".formatted(value) : "%.2f".formatted(value);
    }
}

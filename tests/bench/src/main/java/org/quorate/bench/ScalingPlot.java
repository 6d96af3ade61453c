package org.quorate.bench;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.function.ToDoubleFunction;

/** Draws the medians of {@link OverwriteBenchmark} over the number of nodes as SVG, with logarithmic vertical axes. */
final class ScalingPlot {
    private record Panel(String title, String row) {}

    private static final List<Panel> PANELS = List.of(
            new Panel("Writes a second", OverwriteBenchmark.RATE),
            new Panel("p99 of a write, ms", OverwriteBenchmark.P99),
            new Panel("Ordered messages for each write", OverwriteBenchmark.MESSAGES),
            new Panel("CPU time of all nodes for each write, ms", OverwriteBenchmark.CPU));

    /** Readers who are color-blind can tell these apart. */
    private static final List<String> COLORS = List.of("#d55e00", "#0072b2", "#009e73", "#cc79a7");

    private static final int COLUMNS = 2;
    private static final int PANEL_WIDTH = 420;
    private static final int PANEL_HEIGHT = 280;
    private static final int LEGEND_HEIGHT = 36;
    private static final int LEGEND_SPACING = 110;
    private static final int LEFT = 56;
    private static final int RIGHT = 400;
    private static final int TOP = 44;
    private static final int BOTTOM = 230;
    private static final int INSET = 24;

    private final BenchOptions options;
    private final BenchResultTable results;
    private final List<String> headings;
    private final StringBuilder svg = new StringBuilder();

    private ScalingPlot(BenchOptions options, BenchResultTable results) {
        this.options = options;
        this.results = results;
        this.headings =
                options.kinds().stream().map(BenchCandidate::heading).distinct().toList();
    }

    static String of(BenchOptions options, BenchResultTable results) {
        return new ScalingPlot(options, results).draw();
    }

    private String draw() {
        add(
                "<svg xmlns='http://www.w3.org/2000/svg' width='%d' height='%d' font-family='sans-serif' font-size='12'>",
                COLUMNS * PANEL_WIDTH, LEGEND_HEIGHT + PANELS.size() / COLUMNS * PANEL_HEIGHT);
        add("<title>Writes to /etc/pve by the number of nodes</title>");
        add("<rect width='100%%' height='100%%' fill='white'/>");
        for (int i = 0; i < headings.size(); i++) {
            add(
                    "<text x='%d' y='24' font-size='14' fill='%s'>● %s</text>",
                    LEFT + i * LEGEND_SPACING, color(i), headings.get(i));
        }
        for (int i = 0; i < PANELS.size(); i++) {
            add(
                    "<g transform='translate(%d %d)'>",
                    i % COLUMNS * PANEL_WIDTH, LEGEND_HEIGHT + i / COLUMNS * PANEL_HEIGHT);
            drawPanel(PANELS.get(i));
            add("</g>");
        }
        add("</svg>");
        return svg.toString();
    }

    /** A logarithmic axis between two powers of ten, which are given by their exponents. */
    private record Axis(int lowest, int highest) {
        static Axis around(DoubleSummaryStatistics values) {
            return values.getCount() == 0
                    ? new Axis(0, 1)
                    : new Axis(
                            (int) Math.floor(Math.log10(values.getMin())),
                            (int) Math.floor(Math.log10(values.getMax())) + 1);
        }

        double y(double value) {
            return BOTTOM - (BOTTOM - TOP) * (Math.log10(value) - lowest) / (highest - lowest);
        }
    }

    private void drawPanel(Panel panel) {
        ToDoubleFunction<BenchCandidate> median =
                kind -> results.medianOf(options.cryptos().getFirst(), panel.row(), kind);
        // A very short round can use less than one tick of CPU time, and the axis has no place for zero.
        List<BenchCandidate> shown = options.kinds().stream()
                .filter(kind -> median.applyAsDouble(kind) > 0)
                .toList();
        Axis axis = Axis.around(shown.stream().mapToDouble(median).summaryStatistics());
        add("<text x='%d' y='20' font-size='14' font-weight='bold'>%s</text>", LEFT, panel.title());
        drawAxes(axis);
        for (int i = 0; i < headings.size(); i++) {
            StringJoiner points = new StringJoiner(" ");
            for (BenchCandidate kind : shown) {
                if (kind.heading().equals(headings.get(i))) {
                    double value = median.applyAsDouble(kind);
                    int x = x(kind.nodes());
                    long y = Math.round(axis.y(value));
                    boolean isHighest = shown.stream()
                            .noneMatch(other -> other.nodes() == kind.nodes() && median.applyAsDouble(other) > value);
                    points.add(x + "," + y);
                    add("<circle cx='%d' cy='%d' r='3.5' fill='%s'/>", x, y, color(i));
                    add(
                            "<text x='%d' y='%d' text-anchor='middle' fill='%s'>%s</text>",
                            x, isHighest ? y - 9 : y + 17, color(i), label(value));
                }
            }
            add("<polyline points='%s' fill='none' stroke='%s' stroke-width='2'/>", points, color(i));
        }
    }

    private void drawAxes(Axis axis) {
        for (int exponent = axis.lowest(); exponent <= axis.highest(); exponent++) {
            double value = Math.pow(10, exponent);
            add("<path d='M%d %.0fH%d' stroke='#ddd'/>", LEFT, axis.y(value), RIGHT);
            add(
                    "<text x='%d' y='%.0f' dx='-6' dy='4' text-anchor='end' fill='#555'>%s</text>",
                    LEFT, axis.y(value), label(value));
        }
        add("<text x='%d' y='%d' dx='-6' dy='32' text-anchor='end'>nodes</text>", LEFT, BOTTOM);
        for (int nodes : options.nodes()) {
            add("<text x='%d' y='%d' dy='32' text-anchor='middle'>%d</text>", x(nodes), BOTTOM, nodes);
        }
    }

    private int x(int nodes) {
        int fewest = options.nodes().getFirst();
        return LEFT
                + INSET
                + (RIGHT - LEFT - 2 * INSET)
                        * (nodes - fewest)
                        / (options.nodes().getLast() - fewest);
    }

    private static String color(int kind) {
        return COLORS.get(kind % COLORS.size());
    }

    private static String label(double value) {
        return BigDecimal.valueOf(value)
                .round(new MathContext(3))
                .stripTrailingZeros()
                .toPlainString();
    }

    @SuppressWarnings("AnnotateFormatMethod") // The benchmark does not depend on Error Prone's annotations.
    private void add(String format, Object... arguments) {
        svg.append(String.format(Locale.ROOT, format, arguments)).append('\n');
    }
}

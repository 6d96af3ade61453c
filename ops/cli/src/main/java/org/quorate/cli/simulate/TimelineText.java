package org.quorate.cli.simulate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.simulation.OrderHistory;
import org.quorate.simulation.ha.ModelService;
import org.quorate.simulation.timeline.NodeTimelineState;
import org.quorate.simulation.timeline.SimulationTimeline;

/** Renders the timeline for a terminal. */
public final class TimelineText {
    private static final int COLUMNS = 60;
    private static final int LISTED_OUTAGES = 20;

    private final SimulationTimeline timeline;
    private final List<ModelService> services;

    /** Creates the renderer. {@code services} is empty without the HA stack. */
    public TimelineText(SimulationTimeline timeline, List<ModelService> services) {
        this.services = List.copyOf(services);
        this.timeline = timeline;
    }

    /** Formats a time as right-aligned seconds with three decimals. */
    static String time(long nanos) {
        return String.format(Locale.ROOT, "%9.3f", nanos / 1e9);
    }

    static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
    }

    /** Renders the events, the partitions over time, the outages, and the message counts. */
    public String render(OrderHistory traffic) {
        StringBuilder text = new StringBuilder();
        story(text);
        map(text);
        if (!services.isEmpty()) {
            placements(text);
        }
        summary(text);
        text.append(String.format(
                Locale.ROOT,
                "%nMessages: %d sent, %d deliveries to clients.%n",
                traffic.accepted(),
                traffic.deliveries()));
        return text.toString();
    }

    private void story(StringBuilder text) {
        text.append(String.format("%9s%n", "second"));
        List<SimulationTimeline.Entry> entries = timeline.entries();
        for (int i = 0; i < entries.size(); ) {
            SimulationTimeline.Entry entry = entries.get(i);
            List<Integer> who = new ArrayList<>();
            int next = i;
            // Nodes that reach the same state within 100 ms share one line.
            while (next < entries.size()
                    && !entry.isAction()
                    && entries.get(next).text().equals(entry.text())
                    && entries.get(next).nanos() - entry.nanos() < 100_000_000) {
                who.add(entries.get(next).nodeId());
                next++;
            }
            text.append(time(entry.nanos())).append(entry.isAction() ? "  > " : "    ");
            if (!entry.isAction()) {
                text.append(titles(who)).append(' ');
            }
            text.append(who.size() > 1 ? entry.pluralText() : entry.text()).append(System.lineSeparator());
            i = Math.max(next, i + 1);
        }
    }

    private String titles(List<Integer> ids) {
        if (ids.size() == 1) {
            return timeline.title(ids.getFirst());
        }
        return "nodes "
                + SimulationTimeline.numbers(ids.stream().distinct().sorted().toList());
    }

    /**
     * Appends a chart with a row for each node and a column for each slice of time. Nodes in the same partition have
     * the same letter.
     */
    private void map(StringBuilder text) {
        text.append(String.format(
                Locale.ROOT,
                "%nPartitions over time (A quorate, a without quorum, . down, = paused; one column is %s)%n",
                seconds(timeline.endNanos() / COLUMNS)));
        List<String> columns = new ArrayList<>();
        for (int column = 0; column < COLUMNS; column++) {
            columns.add(column(middleOf(column)));
        }
        int row = 0;
        for (int id : timeline.nodeIds()) {
            text.append(label(timeline.title(id)));
            for (String column : columns) {
                text.append(column.charAt(row));
            }
            text.append(System.lineSeparator());
            row++;
        }
    }

    private long middleOf(int column) {
        return timeline.endNanos() / COLUMNS * (2L * column + 1) / 2;
    }

    /** Pads the name of a row, so that the columns of both charts line up. */
    private String label(String name) {
        int width = Stream.concat(
                        timeline.nodeIds().stream().map(timeline::title),
                        services.stream().map(ModelService::id))
                .mapToInt(String::length)
                .max()
                .orElse(1);
        return String.format("  %-" + width + "s  ", name);
    }

    /** Appends a chart with a row for each service, which shows the node that runs it. */
    private void placements(StringBuilder text) {
        text.append(String.format("%nServices over time (the last digit of the node that runs it, . none)%n"));
        for (ModelService service : services) {
            text.append(label(service.id()));
            for (int column = 0; column < COLUMNS; column++) {
                int nodeId = 0;
                for (ModelService.Placement placement : service.history()) {
                    nodeId = placement.fromNanos() <= middleOf(column) ? placement.nodeId() : nodeId;
                }
                text.append(nodeId == 0 ? '.' : Character.forDigit(Integer.remainderUnsigned(nodeId, 10), 10));
            }
            text.append(System.lineSeparator());
        }
    }

    private String column(long nanos) {
        Map<List<Integer>, Character> letters = new HashMap<>();
        StringBuilder column = new StringBuilder();
        for (int id : timeline.nodeIds()) {
            NodeTimelineState state = timeline.stateAt(id, nanos);
            char letter = letters.computeIfAbsent(state.members(), key -> (char) ('a' + letters.size() % 26));
            column.append(
                    switch (state.kind()) {
                        case DOWN -> '.';
                        case PAUSED -> '=';
                        case NO_QUORUM -> letter;
                        case QUORATE -> Character.toUpperCase(letter);
                    });
        }
        return column.toString();
    }

    private void summary(StringBuilder text) {
        text.append(System.lineSeparator());
        for (int id : timeline.nodeIds()) {
            TreeMap<NodeTimelineState.Kind, String> parts = new TreeMap<>();
            for (NodeTimelineState.Kind kind : NodeTimelineState.Kind.values()) {
                long total = timeline.total(id, kind);
                if (total > 0) {
                    parts.put(kind, kind.text() + " " + seconds(total));
                }
            }
            text.append("  ")
                    .append(timeline.title(id))
                    .append(": ")
                    .append(String.join(", ", parts.descendingMap().values()))
                    .append(System.lineSeparator());
        }
        List<SimulationTimeline.Outage> outages = timeline.outages();
        long total =
                outages.stream().mapToLong(SimulationTimeline.Outage::nanos).sum();
        text.append(String.format(
                Locale.ROOT,
                "%nNobody could write for %s of %s in all%s%n",
                seconds(total),
                seconds(timeline.endNanos()),
                outages.isEmpty() ? "." : ":"));
        for (SimulationTimeline.Outage outage : outages.subList(0, Math.min(outages.size(), LISTED_OUTAGES))) {
            text.append(String.format(
                    Locale.ROOT,
                    "  from %s to %s, %s%n",
                    time(outage.fromNanos()).strip(),
                    time(outage.toNanos()).strip(),
                    seconds(outage.nanos())));
        }
        if (outages.size() > LISTED_OUTAGES) {
            text.append(
                    String.format(Locale.ROOT, "  and %d more, which --json lists%n", outages.size() - LISTED_OUTAGES));
        }
    }
}

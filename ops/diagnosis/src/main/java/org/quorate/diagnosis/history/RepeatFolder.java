package org.quorate.diagnosis.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.history.ClusterTimeline.Entry;

/** Folds the repetitions of an entry into the first one, so that a crash loop or a flapping link does not bury everything else. */
final class RepeatFolder {
    /**
     * An entry before folding.
     *
     * @param isProblem whether it only reports a problem, as opposed to a change of state that a later entry can undo
     */
    record Candidate(Entry entry, boolean isProblem) {}

    /** The longest pause between repetitions. A daemon records a recurring warning once a minute. */
    private static final long MAX_PAUSE_MS = 150_000;
    /** Fewer changes of state than this are a story, which is told in full. */
    private static final int MIN_CHANGES = 4;

    private static final Pattern RING = Pattern.compile(" \\(ring [0-9a-f.]+\\)");

    private RepeatFolder() {}

    /** Returns the entries, oldest first. The last repetition of a change stays an entry of its own, so that the final state shows. */
    static List<Entry> fold(List<Candidate> candidates) {
        List<List<Candidate>> runs = new ArrayList<>();
        Map<String, List<Candidate>> open = new HashMap<>();
        for (Candidate each : candidates) {
            String key = RING.matcher(each.entry.text()).replaceAll("");
            List<Candidate> run = open.get(key);
            if (run == null || each.entry.atMs() - run.getLast().entry.atMs() > MAX_PAUSE_MS) {
                run = new ArrayList<>();
                open.put(key, run);
                runs.add(run);
            }
            run.add(each);
        }
        // A change that is told in full interrupts the other runs. Otherwise losses could be listed without the
        // recoveries between them.
        NavigableSet<Long> toldMs = new TreeSet<>();
        while (toldMs.addAll(timesOfUnfoldedChanges(runs))) {
            runs = runs.stream().flatMap(run -> split(run, toldMs).stream()).toList();
        }
        List<Entry> entries = new ArrayList<>();
        for (List<Candidate> run : runs) {
            List<Entry> all = run.stream().map(Candidate::entry).toList();
            if (all.size() > 1 && run.getFirst().isProblem) {
                entries.add(folded(all));
            } else if (all.size() >= MIN_CHANGES) {
                entries.add(folded(all.subList(0, all.size() - 1)));
                entries.add(all.getLast());
            } else {
                entries.addAll(all);
            }
        }
        entries.sort(Comparator.comparingLong(Entry::atMs));
        return entries;
    }

    private static List<Long> timesOfUnfoldedChanges(List<List<Candidate>> runs) {
        return runs.stream()
                .filter(run -> run.size() < MIN_CHANGES)
                .flatMap(List::stream)
                .filter(each -> !each.isProblem && each.entry.isSignificant())
                .map(each -> each.entry.atMs())
                .toList();
    }

    private static List<List<Candidate>> split(List<Candidate> run, NavigableSet<Long> timesMs) {
        List<List<Candidate>> parts = new ArrayList<>();
        int start = 0;
        for (int i = 1; i < run.size(); i++) {
            Long nextMs = timesMs.higher(run.get(i - 1).entry.atMs());
            if (!run.get(i).isProblem
                    && nextMs != null
                    && nextMs < run.get(i).entry.atMs()) {
                parts.add(run.subList(start, i));
                start = i;
            }
        }
        parts.add(run.subList(start, run.size()));
        return parts;
    }

    private static Entry folded(List<Entry> all) {
        Entry first = all.getFirst();
        long lastAtMs = all.getLast().atMs();
        String text = first.text() + " This happened " + all.size() + " times in "
                + TextFormatting.duration(lastAtMs - first.atMs()) + '.';
        return new Entry(
                first.atMs(), first.severity(), first.nodes(), text, first.isSignificant(), all.size(), lastAtMs);
    }
}

package org.quorate.simulation.ha;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the first table of the guarantees page. It refuses any heading or wording that the test could not check. */
final class GuaranteesTable {
    private static final Path PAGE = Path.of("../../docs/operating/guarantees.md");
    private static final Pattern CELL =
            Pattern.compile("(.+); (runs once|can run twice); back in (\\d+) s( with `confirm-off`)?");

    private GuaranteesTable() {}

    enum Cluster {
        THREE_OR_MORE("Three or more nodes"),
        QDEVICE("Two nodes and a QDevice"),
        TWO_NODE("`two_node`"),
        VIRTUAL_MACHINES("VMs without a fence device");

        final String heading;

        Cluster(String heading) {
            this.heading = heading;
        }
    }

    enum Fault {
        NODE_DIES("A node dies"),
        PARTITION("A partition"),
        POWER_FAILURE("A power failure of all"),
        PAUSED_VM("A paused VM"),
        FORCED_QUORUM("Forced quorum");

        final String heading;

        Fault(String heading) {
            this.heading = heading;
        }
    }

    /** What happens to acknowledged writes, from best to worst. */
    enum Writes {
        SURVIVE("Writes survive"),
        UNSYNCED_LOST("Unsynced writes can be lost"),
        LOST("Writes can be lost");

        final String words;

        Writes(String words) {
            this.words = words;
        }
    }

    record Cell(
            Cluster cluster,
            Fault fault,
            Writes writes,
            boolean canRunTwice,
            double backSeconds,
            boolean needsOperator) {
        @Override
        public String toString() {
            return cluster + ", " + fault;
        }
    }

    static String page() {
        try {
            return Files.readString(PAGE);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    static List<Cell> parse(String page) {
        List<List<String>> rows = page.lines()
                .dropWhile(line -> !line.startsWith("|"))
                .takeWhile(line -> line.startsWith("|"))
                .map(GuaranteesTable::fields)
                .toList();
        List<String> headings = rows.getFirst();
        List<Cell> cells = new ArrayList<>();
        for (List<String> row : rows.subList(2, rows.size())) {
            if (row.size() != headings.size()) {
                throw new IllegalArgumentException("this row does not have one cell for each cluster: " + row);
            }
            Fault fault = find(Fault.values(), each -> each.heading, row.getFirst());
            for (int column = 1; column < row.size(); column++) {
                cells.add(cell(
                        find(Cluster.values(), each -> each.heading, headings.get(column)), fault, row.get(column)));
            }
        }
        return cells;
    }

    private static List<String> fields(String line) {
        return Pattern.compile("\\|")
                .splitAsStream(line.substring(1).replace("**", ""))
                .map(String::strip)
                .toList();
    }

    private static Cell cell(Cluster cluster, Fault fault, String text) {
        Matcher claims = CELL.matcher(text);
        if (!claims.matches()) {
            throw new IllegalArgumentException("the cell '" + text + "' does not have the form " + CELL);
        }
        return new Cell(
                cluster,
                fault,
                find(Writes.values(), each -> each.words, claims.group(1)),
                claims.group(2).equals("can run twice"),
                Integer.parseInt(claims.group(3)),
                claims.group(4) != null);
    }

    private static <T> T find(T[] known, Function<T, String> wording, String text) {
        return Arrays.stream(known)
                .filter(each -> wording.apply(each).equals(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no scenario checks '" + text + "'"));
    }
}

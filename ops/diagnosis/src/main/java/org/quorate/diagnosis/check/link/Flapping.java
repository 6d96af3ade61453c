package org.quorate.diagnosis.check.link;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.diagnosis.fact.Event;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Trouble;

/** Reports a link that has gone down repeatedly. */
public final class Flapping extends Check {
    private static final int OFTEN = 5;
    /**
     * A link failure within this time of its node leaving the membership is not counted, because the link is not at
     * fault.
     */
    private static final long AROUND_MS = 30_000;

    private static final int SAME_TIME_MINUTES = 20;

    public Flapping() {
        super("QR-LINK-013", Stage.PAST, "A link is flapping", """
                The link has gone down at least five times in the last week while both nodes stayed in the
                membership. If it always happens at the same time of day, look for a backup or another scheduled
                job.
                """);
    }

    @Override
    public void examine(Examination exam) {
        List<Trouble.Way> ways = new ArrayList<>();
        for (Node node : exam.nodes()) {
            List<Event> rings = node.facts().events().stream()
                    .filter(event -> !event.left().isEmpty())
                    .toList();
            node.facts().recent(Event.Kind.LINK_DOWN, Duration.ofDays(7)).stream()
                    .filter(down -> rings.stream()
                            .noneMatch(ring -> ring.left().contains(down.node())
                                    && Math.abs(ring.atMs() - down.atMs()) < AROUND_MS))
                    .collect(Collectors.groupingBy(
                            down -> down.node() + "/" + down.link(), TreeMap::new, Collectors.toList()))
                    .values()
                    .stream()
                    .filter(downs -> downs.size() >= OFTEN)
                    .forEach(downs -> ways.add(new Trouble.Way(
                            node.id(), downs.getFirst().node(), downs.getFirst().link(), tell(exam, node, downs))));
        }
        for (Trouble trouble : Trouble.of(exam, ways)) {
            exam.report(Severity.WARNING, trouble.node(), trouble.title(exam.cluster()) + " is flapping")
                    .because(trouble.evidence())
                    .remedy(
                            "Check the cable, and check which jobs run at those times.",
                            exam.commands().quorate("history --since 7d"));
        }
    }

    private static String tell(Examination exam, Node node, List<Event> downs) {
        List<ZonedDateTime> times = downs.stream()
                .map(down -> Instant.ofEpochMilli(down.atMs()).atZone(exam.zone()))
                .toList();
        LocalTime first = times.getFirst().toLocalTime();
        boolean isDaily =
                times.stream().map(ZonedDateTime::toLocalDate).distinct().count() >= 3
                        && times.stream()
                                .map(time -> Math.floorMod(
                                        Duration.between(first, time.toLocalTime())
                                                        .toMinutes()
                                                + SAME_TIME_MINUTES,
                                        24 * 60))
                                .allMatch(minutes -> minutes <= 2 * SAME_TIME_MINUTES);
        return "from " + node.name() + " to "
                + exam.cluster().title(downs.getFirst().node()) + " the link went down " + downs.size()
                + " times since "
                + exam.when(node, downs.getFirst().atMs())
                + (isDaily ? ", always at about " + first.truncatedTo(ChronoUnit.MINUTES) : "");
    }
}

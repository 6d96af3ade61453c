package org.quorate.base.log;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The code and the values of a log line, which is what programs read instead of its text. {@link EventCode} says which values a code
 * has.
 *
 * @param node the unsigned id of another node, or 0 for none
 * @param link a link number, or -1 for none
 * @param amount a duration, size or count, or 0 for none
 * @param subject an identifier such as an address or a ring id, or empty for none; whitespace in it is replaced by underscores
 * @param joined the unsigned ids of the nodes that joined a ring
 * @param left the unsigned ids of the nodes that left a ring
 */
public record EventData(
        EventCode code, long node, int link, long amount, String subject, List<Long> joined, List<Long> left) {
    /** The data of a line that has no code of its own. */
    public static final EventData MESSAGE = of(EventCode.MESSAGE);

    public EventData {
        subject = subject.isEmpty() ? subject : subject.replaceAll("\\s|\\R", "_");
        joined = List.copyOf(joined);
        left = List.copyOf(left);
    }

    /** Returns the data of a line with this code and no values. */
    public static EventData of(EventCode code) {
        return new EventData(code, 0, -1, 0, "", List.of(), List.of());
    }

    /** Returns the data of a {@link EventCode#RING_FORMED} line. Node ids are unsigned. */
    public static EventData ringFormed(String ringId, int[] joined, int[] left) {
        return new EventData(EventCode.RING_FORMED, 0, -1, 0, ringId, unsigned(joined), unsigned(left));
    }

    /** Returns a copy with this node id, which is taken as unsigned. */
    public EventData withNode(int nodeId) {
        return new EventData(code, Integer.toUnsignedLong(nodeId), link, amount, subject, joined, left);
    }

    /** Returns a copy with this link number. */
    public EventData withLink(int number) {
        return new EventData(code, node, number, amount, subject, joined, left);
    }

    /** Returns a copy with this amount, in the unit that the code names. */
    public EventData withAmount(long value) {
        return new EventData(code, node, link, value, subject, joined, left);
    }

    /** Returns a copy with this subject. */
    public EventData withSubject(String identifier) {
        return new EventData(code, node, link, amount, identifier, joined, left);
    }

    /** Returns the stored form: the code's id and the values that are set, such as {@code link-down node=2 link=0}. */
    public String encode() {
        return code.id()
                + (node == 0 ? "" : " node=" + node)
                + (link == -1 ? "" : " link=" + link)
                + (amount == 0 ? "" : " amount=" + amount)
                + (subject.isEmpty() ? "" : " subject=" + subject)
                + (joined.isEmpty() ? "" : " joined=" + commaSeparated(joined))
                + (left.isEmpty() ? "" : " left=" + commaSeparated(left));
    }

    /**
     * Reads the form that {@link #encode()} writes. Values with unknown names are skipped, so that a later release can add some.
     *
     * @return nothing if the code is unknown or a number is malformed
     */
    public static Optional<EventData> decode(String encoded) {
        List<String> words = List.of(encoded.split(" ", -1));
        try {
            return EventCode.byId(words.getFirst())
                    .map(code -> new EventData(
                            code,
                            Long.parseLong(value(words, "node=", "0")),
                            Integer.parseInt(value(words, "link=", "-1")),
                            Long.parseLong(value(words, "amount=", "0")),
                            value(words, "subject=", ""),
                            ids(value(words, "joined=", "")),
                            ids(value(words, "left=", ""))));
        } catch (NumberFormatException malformed) {
            return Optional.empty();
        }
    }

    private static String value(List<String> words, String prefix, String absent) {
        return words.stream()
                .filter(word -> word.startsWith(prefix))
                .map(word -> word.substring(prefix.length()))
                .findFirst()
                .orElse(absent);
    }

    private static List<Long> ids(String text) {
        return text.isEmpty()
                ? List.of()
                : Stream.of(text.split(",", -1)).map(Long::valueOf).toList();
    }

    private static String commaSeparated(List<Long> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    private static List<Long> unsigned(int[] ids) {
        return Arrays.stream(ids).mapToObj(Integer::toUnsignedLong).toList();
    }
}

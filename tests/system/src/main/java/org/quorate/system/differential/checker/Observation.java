package org.quorate.system.differential.checker;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * One line of a client's history. The events of one service are in order. Two services use two connections, so the
 * order between their lines means nothing.
 */
public sealed interface Observation {
    /** Returns the line as it appears in a history. {@link #parse} reads it back. */
    String text();

    /** A process that is a sender or a member, with the reason why it is in a list, or 0 for no reason. */
    record Member(int node, int pid, int reason) {
        static Member parse(String word) {
            String[] parts = word.split("/");
            return new Member(
                    Integer.parseUnsignedInt(parts[0]),
                    Integer.parseUnsignedInt(parts[1]),
                    parts.length > 2 ? Integer.parseInt(parts[2]) : 0);
        }

        String text() {
            return Integer.toUnsignedString(node) + "/" + Integer.toUnsignedString(pid)
                    + (reason == 0 ? "" : "/" + reason);
        }
    }

    /** Marks the start of the script's phase with this number. Phase 0 is the start of the run. */
    record Phase(int number) implements Observation {
        @Override
        public String text() {
            return "phase " + number;
        }
    }

    /** The client requested to join the group. */
    record Join() implements Observation {
        @Override
        public String text() {
            return "join";
        }
    }

    /** The client requested to leave the group. */
    record Leave() implements Observation {
        @Override
        public String text() {
            return "leave";
        }
    }

    /** The client or its node has exited. */
    record End() implements Observation {
        @Override
        public String text() {
            return "end";
        }
    }

    /**
     * The node accepted a message from the client, or may have accepted it before it exited.
     *
     * @param id an id that is unique in the run
     * @param hash the hash of all bytes, in hexadecimal
     */
    record Sent(String id, int length, String hash) implements Observation {
        @Override
        public String text() {
            return "sent " + id + " " + length + " " + hash;
        }
    }

    /** A message was delivered to the client. */
    record Delivered(Member sender, String id, int length, String hash) implements Observation {
        @Override
        public String text() {
            return "message " + sender.text() + " " + id + " " + length + " " + hash;
        }
    }

    /** The group has changed. */
    record Group(List<Member> members, List<Member> left, List<Member> joined) implements Observation {
        @Override
        public String text() {
            return "group members" + words(members) + " left" + words(left) + " joined" + words(joined);
        }

        private static String words(List<Member> list) {
            return list.stream().map(member -> " " + member.text()).collect(Collectors.joining());
        }
    }

    /** The ring as libcpg reports it, in order with messages and group changes. */
    record Ring(ObservedRingId ring, List<Integer> members) implements Observation {
        @Override
        public String text() {
            return "ring " + ring + " members" + numbers(members);
        }
    }

    /** The ring as libquorum reports it. */
    record Nodes(ObservedRingId ring, List<Integer> members, List<Integer> joined, List<Integer> left)
            implements Observation {
        @Override
        public String text() {
            return "nodes " + ring + " members" + numbers(members) + " joined" + numbers(joined) + " left"
                    + numbers(left);
        }
    }

    /** The quorum state as libquorum reports it. */
    record Quorum(boolean quorate, ObservedRingId ring, List<Integer> members) implements Observation {
        @Override
        public String text() {
            return "quorum " + (quorate ? "yes " : "no ") + ring + " members" + numbers(members);
        }
    }

    /** The votes that libvotequorum reports for the client's own node at the end of a phase. */
    record Votes(int expected, int total, int needed, int flags) implements Observation {
        @Override
        public String text() {
            return "votes expected " + expected + " total " + total + " needed " + needed + " flags " + flags;
        }
    }

    private static String numbers(List<Integer> list) {
        return list.stream()
                .map(number -> " " + Integer.toUnsignedString(number))
                .collect(Collectors.joining());
    }

    /**
     * Parses a line of a history.
     *
     * @throws IllegalArgumentException if the line is not a valid observation
     */
    static Observation parse(String line) {
        String[] words = line.split(" ");
        try {
            return switch (words[0]) {
                case "phase" -> new Phase(Integer.parseInt(words[1]));
                case "join" -> new Join();
                case "leave" -> new Leave();
                case "end" -> new End();
                case "sent" -> new Sent(words[1], Integer.parseInt(words[2]), words[3]);
                case "message" -> new Delivered(Member.parse(words[1]), words[2], Integer.parseInt(words[3]), words[4]);
                case "group" -> new Group(members(words, "members"), members(words, "left"), members(words, "joined"));
                case "ring" -> new Ring(ObservedRingId.parse(words[1]), nodes(words, "members"));
                case "nodes" ->
                    new Nodes(
                            ObservedRingId.parse(words[1]),
                            nodes(words, "members"),
                            nodes(words, "joined"),
                            nodes(words, "left"));
                case "quorum" ->
                    new Quorum(words[1].equals("yes"), ObservedRingId.parse(words[2]), nodes(words, "members"));
                case "votes" ->
                    new Votes(
                            Integer.parseInt(words[2]),
                            Integer.parseInt(words[4]),
                            Integer.parseInt(words[6]),
                            Integer.parseInt(words[8]));
                default -> throw new IllegalArgumentException("unknown observation: '" + line + "'");
            };
        } catch (ArrayIndexOutOfBoundsException | NumberFormatException e) {
            throw new IllegalArgumentException("truncated or malformed observation: '" + line + "'", e);
        }
    }

    private static List<Member> members(String[] words, String list) {
        return listed(words, list).stream().map(Member::parse).toList();
    }

    private static List<Integer> nodes(String[] words, String list) {
        return listed(words, list).stream().map(Integer::parseUnsignedInt).toList();
    }

    /** Returns the words after the name of a list, up to the next name. */
    private static List<String> listed(String[] words, String list) {
        List<String> found = new ArrayList<>();
        boolean isInside = false;
        for (String word : words) {
            if (isInside && !Character.isDigit(word.charAt(0))) {
                break;
            }
            if (isInside) {
                found.add(word);
            }
            isInside |= word.equals(list);
        }
        return found;
    }
}

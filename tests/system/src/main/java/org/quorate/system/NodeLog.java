package org.quorate.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.Year;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a node's log file. corosync and Quorate write the same lines, so one parser serves both. */
public final class NodeLog {
    private static final Pattern FORMED =
            Pattern.compile("\\[TOTEM ] A new membership \\(([0-9a-f]+)\\.([0-9a-f]+)\\) was formed");
    private static final Pattern MEMBERS = Pattern.compile("\\[QUORUM] Members\\[\\d+]:((?: \\d+)*)");
    private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("yyyy MMM dd HH:mm:ss.SSS", Locale.ROOT);
    private static final int STAMP_LENGTH = "Nov 24 06:39:09.123".length();

    private final Path file;

    NodeLog(Path file) {
        this.file = file;
    }

    public List<String> lines() {
        if (!Files.exists(file)) {
            return List.of();
        }
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Stream<String> linesWith(String text) {
        return lines().stream().filter(line -> line.contains(text));
    }

    /**
     * Waits for a line with this text. A separate thread writes the log, so clients may see an event before it is
     * logged.
     */
    public void awaitLine(String text) {
        Deadline.seconds(20)
                .await("a line with: " + text, () -> linesWith(text).findAny().isPresent(), this::toString);
    }

    /**
     * Returns whether the node has logged that a link to the host is up, but its last line on the host says that it has
     * no active links. This happens with kronosnet 1.25 when the links to two hosts come up within a few milliseconds.
     * The node then sends nothing to that host.
     */
    public boolean isBlindTo(int host) {
        boolean isUp = false;
        boolean isActive = true;
        for (String line : lines()) {
            if (line.contains("host: " + host + " link: ")) {
                isUp = line.endsWith(" is up");
                isActive |= isUp;
            } else if (line.contains("host: host: " + host + " (") && line.contains("best link")) {
                isActive = true;
            } else if (line.contains("host: host: " + host + " has no active links")) {
                isActive = false;
            }
        }
        return isUp && !isActive;
    }

    /** Returns the time of the last line with this text, in ms since the epoch. Such a line must exist. */
    public long lastMillisOf(String text) {
        return millis(linesWith(text).toList().getLast());
    }

    /** Returns the time of a line, in ms since the epoch. */
    public static long millis(String line) {
        String stamp = Year.now(ZoneId.systemDefault()) + " " + line.substring(0, STAMP_LENGTH);
        return LocalDateTime.parse(stamp, STAMP)
                .atZone(ZoneId.systemDefault())
                .toInstant()
                .toEpochMilli();
    }

    /**
     * Returns all memberships in the order of the log. The last one is omitted if its members have not been logged yet.
     */
    public List<LoggedMembership> memberships() {
        List<LoggedMembership> all = new ArrayList<>();
        Matcher formed = null;
        long formedMillis = 0;
        List<Integer> ids = new ArrayList<>();
        for (String line : lines()) {
            Matcher ring = FORMED.matcher(line);
            if (ring.find()) {
                formed = ring;
                formedMillis = millis(line);
                ids.clear();
                continue;
            }
            Matcher members = MEMBERS.matcher(line);
            if (formed != null && members.find()) {
                Stream.of(members.group(1).trim().split(" "))
                        .map(Integer::parseUnsignedInt)
                        .forEach(ids::add);
                if (line.endsWith("\\")) {
                    // A long list is cut, possibly within an id, which the next line then repeats. Whole ids ascend.
                    if (Integer.compareUnsigned(ids.getLast(), ids.get(ids.size() - 2)) <= 0) {
                        ids.removeLast();
                    }
                    continue;
                }
                all.add(new LoggedMembership(
                        Integer.parseUnsignedInt(formed.group(1), 16),
                        Long.parseLong(formed.group(2), 16),
                        List.copyOf(ids),
                        formedMillis));
                formed = null;
            }
        }
        return all;
    }

    public Optional<LoggedMembership> lastMembership() {
        List<LoggedMembership> all = memberships();
        return all.isEmpty() ? Optional.empty() : Optional.of(all.getLast());
    }

    @Override
    public String toString() {
        List<String> all = lines();
        return String.join("\n", all.subList(Math.max(0, all.size() - 25), all.size()));
    }
}

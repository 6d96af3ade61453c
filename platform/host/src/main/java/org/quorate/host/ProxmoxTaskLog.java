package org.quorate.host;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The log of one task of Proxmox VE, which is named after the task's id.
 *
 * @param upid the task's id, {@code UPID:NODE:PID:PSTART:TIME:TYPE:ID:USER:}
 * @param startSeconds when the task began, in seconds since the epoch
 * @param type such as {@code qmigrate}
 * @param subject usually the id of a guest; empty for a backup of several guests
 */
public record ProxmoxTaskLog(String upid, long startSeconds, String type, String subject) {
    /** The directory with the logs, which are spread over 16 subdirectories. */
    public static final Path DIRECTORY = Path.of("/var/log/pve/tasks");

    private static final Pattern UPID = Pattern.compile(
            "UPID:[^:/\\s]+:\\p{XDigit}+:\\p{XDigit}+:(\\p{XDigit}{1,15}):([^:/\\s]+):([^:/\\s]*):[^:/\\s]+:");

    private static final String FAILED = "TASK ERROR: ";
    private static final String ERROR = "ERROR: ";
    private static final Pattern TIME = Pattern.compile("^\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d ");

    /** The last lines of a failed migration, which say nothing about the cause. */
    private static final List<String> EMPTY_STATUSES = List.of("migration aborted", "migration problems");

    /** How the line begins in which a migration refuses a volume. It has no {@code ERROR:}. */
    private static final Pattern REFUSED_VOLUME = Pattern.compile("(?i)can(?:'t|not) migrate .*");

    private static final int MAX_CAUSE_CHARACTERS = 400;

    /** Returns the log of the task with this id, or nothing if the text is no such id. */
    public static Optional<ProxmoxTaskLog> of(String upid) {
        Matcher fields = UPID.matcher(upid);
        return fields.matches()
                ? Optional.of(
                        new ProxmoxTaskLog(upid, Long.parseLong(fields.group(1), 16), fields.group(2), fields.group(3)))
                : Optional.empty();
    }

    /** Returns the file below the given {@link #DIRECTORY}. */
    public Path file(Path directory) {
        return directory.resolve("%X".formatted(startSeconds % 16), upid);
    }

    /**
     * Returns why a task has failed, as one line of at most 400 characters, or nothing if it has succeeded or still runs.
     *
     * @param text the log, or at least its end
     */
    public static Optional<String> failureIn(String text) {
        List<String> lines = text.lines()
                .map(line -> TIME.matcher(line).replaceFirst("").strip())
                .filter(line -> !line.isEmpty())
                .toList();
        if (lines.isEmpty() || !lines.getLast().startsWith(FAILED)) {
            return Optional.empty();
        }
        String status = lines.getLast().substring(FAILED.length());
        String cause = (EMPTY_STATUSES.contains(status) ? firstError(lines).orElse(status) : status)
                .replaceAll("\\p{Cntrl}", " ");
        return Optional.of(
                cause.length() > MAX_CAUSE_CHARACTERS ? cause.substring(0, MAX_CAUSE_CHARACTERS - 3) + "..." : cause);
    }

    /** Later errors only report the clean-up. */
    private static Optional<String> firstError(List<String> lines) {
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).startsWith(ERROR)) {
                String error = lines.get(i).substring(ERROR.length());
                boolean isExplainedAbove = i > 0
                        && (error.contains("check log")
                                || REFUSED_VOLUME.matcher(lines.get(i - 1)).matches());
                return Optional.of(isExplainedAbove ? lines.get(i - 1) : error);
            }
        }
        return Optional.empty();
    }
}

package org.quorate.base.log;

import java.util.List;
import java.util.Locale;

/**
 * One log line. The template and its arguments form the text for people; programs read only the {@code data}.
 *
 * @param nanos the time of the input that caused the line, on the node's monotonic clock
 * @param template the text in {@link java.util.Formatter} syntax, without a trailing newline
 */
public record LogEvent(
        long nanos, LogSubsystem subsystem, Level level, String template, List<Object> arguments, EventData data) {
    public LogEvent {
        arguments = List.copyOf(arguments);
    }

    /** Creates a line without a code of its own. */
    public LogEvent(long nanos, LogSubsystem subsystem, Level level, String template, List<Object> arguments) {
        this(nanos, subsystem, level, template, arguments, EventData.MESSAGE);
    }

    /** Returns the same event with this complete text. */
    public LogEvent withText(String text) {
        return new LogEvent(nanos, subsystem, level, text, List.of(), data);
    }

    /** Returns the text of the line without time, level and subsystem. */
    public String text() {
        return arguments.isEmpty() ? template : String.format(Locale.ROOT, template, arguments.toArray());
    }
}

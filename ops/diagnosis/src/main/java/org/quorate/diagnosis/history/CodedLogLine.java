package org.quorate.diagnosis.history;

import org.quorate.base.log.EventData;
import org.quorate.diagnosis.fact.CollectedLogLine;

/** A log line together with what it reports. The text is only shown; every decision is made on the data. */
public record CodedLogLine(CollectedLogLine line, EventData data) {
    /** Recovers the data from the text of a line that was stored without it, by corosync or by an earlier release of Quorate. */
    public static CodedLogLine parse(CollectedLogLine line) {
        String text = line.text().strip();
        return new CodedLogLine(line, LegacyLogParser.parse(text).orElseGet(() -> CorosyncLogParser.parse(text)));
    }
}

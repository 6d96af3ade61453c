package org.quorate.diagnosis.history;

import org.quorate.base.log.EventData;
import org.quorate.diagnosis.fact.LogLine;

/** A log line together with what it reports. The text is only shown; every decision is made on the data. */
public record CodedLine(LogLine line, EventData data) {
    /** Recovers the data from the text of a line that was stored without it, by corosync or by an earlier release of Quorate. */
    public static CodedLine parse(LogLine line) {
        String text = line.text().strip();
        return new CodedLine(line, LegacySentences.parse(text).orElseGet(() -> CorosyncSentences.parse(text)));
    }
}

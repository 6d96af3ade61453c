package org.quorate.diagnosis.history;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;

/**
 * Parses Quorate's own sentences in histories that were written before lines had codes. This class is frozen: it describes files that
 * exist, so it must not follow a change of today's wording.
 */
final class LegacyLogParser {
    private static final Pattern CRASHED = Pattern.compile("A processor failed.*(has exited|is gone).*");
    private static final Pattern EVICTED = Pattern.compile("A processor failed.*node .*");
    private static final Pattern TOKEN_TIMES = Pattern.compile("Token rotation: (\\d{1,12}) ms.*");
    private static final Pattern PORT_REFUSED = Pattern.compile(".* refused: nobody listens on our port.*");

    private LegacyLogParser() {}

    /** Returns the code and the values that events are made of, or nothing if the text is none of these sentences. */
    static Optional<EventData> parse(String text) {
        if (CRASHED.matcher(text).matches()) {
            return Optional.of(EventData.of(EventCode.NODE_CRASHED));
        }
        if (EVICTED.matcher(text).matches()) {
            return Optional.of(EventData.of(EventCode.NODE_EVICTED));
        }
        if (PORT_REFUSED.matcher(text).matches()) {
            return Optional.of(EventData.of(EventCode.PORT_REFUSED));
        }
        Matcher times = TOKEN_TIMES.matcher(text);
        return times.matches()
                ? Optional.of(EventData.of(EventCode.TOKEN_TIMES).withAmount(Long.parseLong(times.group(1))))
                : Optional.empty();
    }
}

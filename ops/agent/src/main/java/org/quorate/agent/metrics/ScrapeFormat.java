package org.quorate.agent.metrics;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The two text formats of a scrape. */
enum ScrapeFormat {
    PROMETHEUS("text/plain; version=0.0.4; charset=utf-8"),
    OPEN_METRICS("application/openmetrics-text; version=1.0.0; charset=utf-8");

    private static final Pattern QUALITY = Pattern.compile(";\\s*q=([01](?:\\.[0-9]{0,3})?)");

    private final String contentType;

    ScrapeFormat(String contentType) {
        this.contentType = contentType;
    }

    String contentType() {
        return contentType;
    }

    /** Chooses OpenMetrics only if the Accept header names it and does not prefer plain text. */
    static ScrapeFormat accepted(String accept) {
        double open = quality(accept, "application/openmetrics-text");
        return open > 0 && open >= quality(accept, "text/plain") ? OPEN_METRICS : PROMETHEUS;
    }

    private static double quality(String accept, String type) {
        double best = 0;
        for (String range : accept.toLowerCase(Locale.ROOT).split(",")) {
            if (range.split(";", 2)[0].strip().equals(type)) {
                Matcher quality = QUALITY.matcher(range);
                best = Math.max(best, quality.find() ? Double.parseDouble(quality.group(1)) : 1);
            }
        }
        return best;
    }
}

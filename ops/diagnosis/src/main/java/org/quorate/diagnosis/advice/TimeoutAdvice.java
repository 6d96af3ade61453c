package org.quorate.diagnosis.advice;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.Settings;
import org.quorate.diagnosis.fact.Timeouts;

/**
 * The timeouts that a cluster should have.
 *
 * @param neededTokenMs the least that bears what was measured; without a round trip, what the number of nodes alone needs
 * @param advised {@code now} if nothing is to be changed
 * @param lines for the section {@code totem}; none if nothing is to be changed
 */
public record TimeoutAdvice(
        Verdict verdict,
        Measurements measured,
        Timeouts now,
        long neededTokenMs,
        Timeouts advised,
        List<String> lines) {
    /** With the usual consensus timeout, the longest whose failover stays within the watchdog's limit. */
    private static final long WATCHDOG_TOKEN_MS = Timeouts.WATCHDOG_LIMIT_MS * 10 / 22 / 1000 * 1000;

    /** The default of two nodes. Less gains little, and an unmeasured stall costs a node. */
    private static final long USUAL_TOKEN_MS = 3000;

    /** How the present timeouts fit. */
    public enum Verdict {
        FITS,
        /** Healthy nodes may be given up. */
        TOO_SHORT,
        /** A watchdog may reset healthy nodes before the new ring is there. */
        TOO_LONG,
        /** What is needed is more than the watchdog allows. */
        NONE_FITS,
        /** No round trip could be measured, and the number of nodes alone speaks for no change. */
        UNKNOWN
    }

    public static TimeoutAdvice of(Settings settings, Measurements measured) {
        Timeouts now = Timeouts.of(settings);
        // half as much again, for the next stall may be longer
        long stallMs = amount(measured.stall()) * 3 / 2;
        long needed = Math.max(Timeouts.neededTokenMs(now.nodes(), amount(measured.roundTrip())), stallMs);
        long most = measured.hasWatchdog() ? WATCHDOG_TOKEN_MS : Long.MAX_VALUE;
        long silenceMs = settings.number("totem.silence_timeout");
        boolean isSilenceShort = silenceMs != 0 && silenceMs < stallMs;
        boolean isLong = measured.hasWatchdog() && now.failoverMs() > Timeouts.WATCHDOG_LIMIT_MS;

        List<String> lines = new ArrayList<>();
        Timeouts advised = now;
        if (isLong || now.tokenMs() < Math.min(needed, most)) {
            advised = withToken(now, Math.min(most, Math.max(USUAL_TOKEN_MS, roundedUp(needed * 5 / 4))));
            lines.add("token: " + advised.tokenMs());
            lines.add("token_coefficient: 0");
            if (Math.abs(now.consensusMs() - withToken(now, now.tokenMs()).consensusMs()) > 1) {
                lines.add("consensus: " + advised.consensusMs());
            }
        }
        if (isSilenceShort) {
            lines.add("silence_timeout: " + (stallMs < advised.failoverMs() ? roundedUp(stallMs) : 0));
        }
        Verdict verdict = needed > most
                ? Verdict.NONE_FITS
                : isLong
                        ? Verdict.TOO_LONG
                        : !lines.isEmpty()
                                ? Verdict.TOO_SHORT
                                : measured.roundTrip() == null && now.nodes() > 1 ? Verdict.UNKNOWN : Verdict.FITS;
        if (!lines.isEmpty()) {
            lines.add("config_version: " + (settings.version() + 1));
        }
        return new TimeoutAdvice(verdict, measured, now, needed, advised, List.copyOf(lines));
    }

    /** The shortest timeouts that bear what was measured. */
    public Timeouts shortest() {
        return withToken(now, roundedUp(neededTokenMs));
    }

    private static Timeouts withToken(Timeouts base, long tokenMs) {
        return new Timeouts(tokenMs, tokenMs * 6 / 5, base.nodes());
    }

    private static long roundedUp(long ms) {
        return Math.ceilDiv(ms, 500) * 500;
    }

    private static long amount(Measurements.@Nullable Peak peak) {
        return peak == null ? 0 : peak.amount();
    }
}

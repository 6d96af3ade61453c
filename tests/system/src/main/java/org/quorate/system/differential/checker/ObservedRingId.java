package org.quorate.system.differential.checker;

/**
 * A ring id as clients see it.
 *
 * @param sequence the unsigned sequence number
 */
public record ObservedRingId(int representative, long sequence) {
    static ObservedRingId parse(String text) {
        int dot = text.indexOf('.');
        return new ObservedRingId(
                Integer.parseUnsignedInt(text.substring(0, dot)), Long.parseUnsignedLong(text.substring(dot + 1)));
    }

    @Override
    public String toString() {
        return Integer.toUnsignedString(representative) + "." + Long.toUnsignedString(sequence);
    }
}

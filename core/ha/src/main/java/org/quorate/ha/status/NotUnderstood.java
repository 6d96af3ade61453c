package org.quorate.ha.status;

/**
 * Something that a master has met and does not understand, as after an update of Proxmox VE. It stays in manager_status for a day.
 *
 * @param atSeconds when the master last met it, in seconds since 1970 on the master's clock
 * @param text what it was, such as a line of crm_commands, without control characters
 * @param outcome what the master did about it, as a clause such as "it was not carried out"
 */
public record NotUnderstood(long atSeconds, String text, String outcome) {
    public static final int MAX_COUNT = 16;
    public static final int MAX_LENGTH = 300;
    public static final long KEPT_SECONDS = 86_400;

    public NotUnderstood {
        text = printable(text);
        outcome = printable(outcome);
    }

    static String printable(String text) {
        String cut = text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH - 3) + "...";
        return cut.replaceAll("[\\p{Cc}\\p{Cf}\\p{Cs}]", "?");
    }

    /** Returns whether it is no longer shown. A clock that is set back far has that effect too. */
    public boolean hasExpired(long nowSeconds) {
        return Math.abs(nowSeconds - atSeconds) > KEPT_SECONDS;
    }
}

package org.quorate.qdevice;

/** The text of a status, in its short or its verbose form. */
public final class StatusLines {
    private final StringBuilder text = new StringBuilder();
    private final boolean isVerbose;

    public StatusLines(boolean isVerbose) {
        this.isVerbose = isVerbose;
    }

    public boolean isVerbose() {
        return isVerbose;
    }

    public void add(String line) {
        text.append(line).append('\n');
    }

    public void addIf(boolean isShown, String line) {
        if (isShown) {
            add(line);
        }
    }

    public void detail(String line) {
        addIf(isVerbose, line);
    }

    /** Somebody else's text, which must not begin a line or steer a terminal. */
    public static String printable(String foreign) {
        return foreign.replaceAll("[\\p{Cc}\\p{Cs}]", "?");
    }

    @Override
    public String toString() {
        return text.toString();
    }
}

package org.quorate.diagnosis.finding;

import java.util.List;

/** The verbs of systemctl that fixes use. */
public enum Systemctl {
    START("start"),
    STOP("stop"),
    RESTART("restart"),
    /** Starts a unit even if systemd has given up on it. */
    RESET_AND_START("start"),
    RESET_AND_RESTART("restart"),
    ENABLE_NOW("enable --now"),
    DISABLE_NOW("disable --now"),
    ENABLE("enable"),
    UNMASK("unmask"),
    THAW("thaw"),
    RESET_FAILED("reset-failed"),
    SET_PROPERTY("set-property");

    private final String words;

    Systemctl(String words) {
        this.words = words;
    }

    public FixStep of(String unit) {
        return of(unit, "");
    }

    public FixStep of(String unit, String arguments) {
        return new FixStep.OfUnits(this, List.of(unit), arguments);
    }

    boolean stops() {
        return this == STOP || this == DISABLE_NOW || this == RESTART || this == RESET_AND_RESTART;
    }

    boolean starts() {
        return switch (this) {
            case START, RESTART, RESET_AND_START, RESET_AND_RESTART, ENABLE_NOW -> true;
            case STOP, DISABLE_NOW, ENABLE, UNMASK, THAW, RESET_FAILED, SET_PROPERTY -> false;
        };
    }

    String line(String operands) {
        String line = "systemctl " + words + ' ' + operands;
        return this == RESET_AND_START || this == RESET_AND_RESTART
                ? "{ " + RESET_FAILED.line(operands) + "; " + line + "; }"
                : line;
    }
}

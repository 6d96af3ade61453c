package org.quorate.diagnosis.finding;

/**
 * Detects one kind of problem. Every public subclass in a subpackage of {@code check} is run, listed and explained
 * automatically.
 */
public abstract class HealthCheck {
    private final String code;
    private final DoctorCheckStage stage;
    private final String title;
    private final String explanation;

    /**
     * Creates a check.
     *
     * @param code {@code QR-AREA-NNN}; a code is never changed or reused
     * @param explanation the text for the manual: what the finding means, how it is detected, and how to fix it
     */
    protected HealthCheck(String code, DoctorCheckStage stage, String title, String explanation) {
        this.code = code;
        this.stage = stage;
        this.title = title;
        this.explanation = explanation.strip();
    }

    /** Examines the facts and reports any findings to {@code exam}. */
    public abstract void examine(DoctorCheckContext exam);

    public final String code() {
        return code;
    }

    public final DoctorCheckStage stage() {
        return stage;
    }

    public final String title() {
        return title;
    }

    public final String explanation() {
        return explanation;
    }
}

package org.quorate.diagnosis.finding;

/** One kind of trouble. A public class in a subpackage of {@code check} that extends this is run, listed and explained by itself. */
public abstract class Check {
    private final String code;
    private final Stage stage;
    private final String title;
    private final String explanation;

    /**
     * @param code {@code QR-AREA-NNN}; never changed, and never used again. Checks of a stage run in the order of their codes
     * @param explanation for the manual: what it means, how it is told, what helps
     */
    protected Check(String code, Stage stage, String title, String explanation) {
        this.code = code;
        this.stage = stage;
        this.title = title;
        this.explanation = explanation.strip();
    }

    /** Reports what it sees in the facts. */
    public abstract void examine(Examination exam);

    public final String code() {
        return code;
    }

    public final Stage stage() {
        return stage;
    }

    public final String title() {
        return title;
    }

    public final String explanation() {
        return explanation;
    }
}

package org.quorate.diagnosis.finding;

import java.util.List;
import java.util.stream.Stream;

/**
 * A step of a fix. {@link FixSteps} creates steps, {@link FixRenderer} turns them into a shell command, and {@link FixEffects}
 * says what they do. Nothing reads the text of a command. A step runs on the local node, unless it is placed {@link #on} another.
 */
public sealed interface FixStep {
    /**
     * A call of a program.
     *
     * @param line shell text, in which whatever a node has reported is quoted
     * @param effects empty if it only reads
     */
    record Command(FixTool tool, String line, List<FixEffect> effects) implements FixStep {}

    /** A call of systemctl, whose effects follow from the verb. */
    record OfUnits(Systemctl verb, List<String> units, String arguments) implements FixStep {}

    /** Copies a file between two nodes. Neither path may contain a character that is special to a shell. */
    record Copy(long from, String source, long to, String target) implements FixStep {}

    record OnNode(long node, FixStep step) implements FixStep {}

    /** Steps with shell syntax before, between and after them. */
    record Joined(String prefix, String separator, String suffix, List<FixStep> steps) implements FixStep {}

    /** A step, and what takes its place in a cluster that lacks its program. Both must have the same effects. */
    record WithSubstitute(FixStep preferred, FixStep substitute) implements FixStep {}

    /**
     * A step with a phrase for the line "can lose:".
     *
     * @param isLoss false for a phrase that only reassures
     */
    record Described(FixStep step, String phrase, boolean isLoss) implements FixStep {}

    default FixStep on(long node) {
        return new OnNode(node, this);
    }

    /** Adds steps that each run if all before have succeeded. */
    default FixStep then(FixStep... next) {
        return FixSteps.all(Stream.concat(Stream.of(this), Stream.of(next)));
    }

    /** Adds a step that runs if this one has failed. */
    default FixStep ifItFails(FixStep next) {
        return new Joined("", " || ", "", List.of(this, next));
    }

    default FixStep between(String prefix, String suffix) {
        return new Joined(prefix, "", suffix, List.of(this));
    }

    default FixStep onlyIf(boolean condition) {
        return condition ? this : FixSteps.NONE;
    }

    default FixStep orWithoutQuorate(FixStep substitute) {
        return new WithSubstitute(this, substitute);
    }

    /**
     * Says what the step can lose, apart from the daemons that it stops, which {@link FixCost} describes.
     *
     * @param loss a phrase in lower case, without a final period
     */
    default FixStep losing(String loss) {
        return new Described(this, loss, true);
    }

    /** Says why nothing is lost. The phrase is shown only if that is true of the whole fix. */
    default FixStep noting(String reassurance) {
        return new Described(this, reassurance, false);
    }
}

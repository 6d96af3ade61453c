package org.quorate.diagnosis.finding;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.diagnosis.finding.AffectedComponent.Part;

/**
 * What a check has seen, in terms of the {@link CauseGraph}. An observation without a subject is a cause that was seen
 * directly, and is always reported.
 */
public final class Observation {
    final Set<AffectedComponent> subjects = new LinkedHashSet<>();
    final Set<AffectedComponent> broken = new LinkedHashSet<>();
    boolean isInference;

    /** Returns the observation of a cause that breaks the component. */
    public static Observation cause(AffectedComponent broken) {
        return new Observation().explains(broken);
    }

    /** Returns the observation that the component fails. It is listed under its cause, if one is found. */
    public static Observation symptom(AffectedComponent subject) {
        Observation observation = new Observation();
        observation.subjects.add(subject);
        return observation;
    }

    /** Returns a likely reason why the component fails. It is discarded if a cause is found. */
    public static Observation inference(AffectedComponent subject) {
        Observation observation = symptom(subject);
        observation.isInference = true;
        return observation;
    }

    Observation() {}

    /** Adds a component that fails because of what was seen. */
    public Observation explains(AffectedComponent component) {
        broken.add(component);
        return this;
    }

    Stream<AffectedComponent> components() {
        return Stream.concat(subjects.stream(), broken.stream());
    }

    /** Returns the most basic part that is concerned. */
    Part root() {
        return (subjects.isEmpty() ? broken : subjects)
                .stream()
                        .map(AffectedComponent::part)
                        .min(Comparator.naturalOrder())
                        .orElse(Part.FUNCTION);
    }
}

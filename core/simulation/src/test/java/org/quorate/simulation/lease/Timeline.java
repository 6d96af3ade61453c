package org.quorate.simulation.lease;

import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;

/** The true time of a run in milliseconds, the events that are due, and the run's source of chance. */
final class Timeline {
    private record Event(double at, long order, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            int byTime = Double.compare(at, other.at);
            return byTime != 0 ? byTime : Long.compare(order, other.order);
        }
    }

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final SplittableRandom random;
    private final StringBuilder history = new StringBuilder();
    private long scheduled;
    private double now;

    Timeline(long seed) {
        random = new SplittableRandom(seed);
    }

    double now() {
        return now;
    }

    void at(double time, Runnable action) {
        events.add(new Event(Math.max(time, now), scheduled++, action));
    }

    void after(double millis, Runnable action) {
        at(now + millis, action);
    }

    void advance(double millis) {
        double end = now + millis;
        while (!events.isEmpty() && events.element().at() <= end) {
            Event next = events.remove();
            now = next.at();
            next.action().run();
        }
        now = end;
    }

    boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    double between(double least, double most) {
        return least + random.nextDouble() * (most - least);
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(below(choices.size()));
    }

    void note(String text) {
        history.append(Math.round(now)).append(" ms: ").append(text).append('\n');
    }

    String history() {
        return history.toString();
    }
}

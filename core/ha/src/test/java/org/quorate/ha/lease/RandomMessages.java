package org.quorate.ha.lease;

import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.StatusVersion;

/** Draws messages of all types that {@link LeaseCodec} encodes. {@code -Dquorate.seed=N} repeats a sequence. */
final class RandomMessages {
    private final long seed = Long.getLong("quorate.seed", System.nanoTime());
    private final SplittableRandom random = new SplittableRandom(seed);

    RandomMessages() {
        System.out.println("lease messages of seed " + seed);
    }

    Object next() {
        return switch (random.nextInt(13)) {
            case 0 ->
                new Heartbeat.Request(random.nextInt(), stamp(), time(), random.nextBoolean(), stamp(), version());
            case 1 ->
                new Heartbeat.Reply(
                        random.nextInt(),
                        stamp(),
                        stamp(),
                        time(),
                        times(),
                        new Heartbeat.News(
                                version(), random.nextBoolean(), random.nextBoolean(), random.nextBoolean()));
            case 2 -> new GuardRequest.Query(version());
            case 3 -> new GuardRequest.Configure(config(), random.nextBoolean());
            case 4 -> new GuardRequest.Acquire();
            case 5 -> new GuardRequest.Extend(time());
            case 6 -> new GuardRequest.Run(services(), time());
            case 7 -> new GuardRequest.Update(services());
            case 8 -> new GuardRequest.Release(services());
            case 9 -> status();
            case 10 -> progress();
            case 11 -> new GuardRequest.Discard();
            default ->
                new GuardHandover(
                        oneOf(GuardStatus.Phase.values()),
                        services(),
                        time(),
                        time(),
                        timeouts(),
                        time(),
                        version(),
                        some(this::progress).stream().findFirst(),
                        times());
        };
    }

    /** Overwrites a few of the bytes, and returns the same array. */
    byte[] damage(byte[] bytes) {
        for (int left = random.nextInt(1, 4); left > 0; left--) {
            bytes[random.nextInt(bytes.length)] =
                    (byte) (random.nextBoolean() ? random.nextInt() : random.nextInt(-1, 32));
        }
        return bytes;
    }

    private GuardStatus status() {
        return new GuardStatus(
                random.nextBoolean(),
                time(),
                oneOf(GuardStatus.Phase.values()),
                random.nextBoolean(),
                text(),
                random.nextBoolean(),
                time(),
                time(),
                time(),
                new TreeSet<>(some(random::nextInt)),
                new TreeSet<>(some(random::nextInt)),
                times(),
                new GuardStatus.Peers(
                        version(),
                        new TreeSet<>(some(random::nextInt)),
                        new TreeSet<>(some(random::nextInt)),
                        new TreeSet<>(some(random::nextInt)),
                        times(),
                        times()));
    }

    private StatusVersion version() {
        return new StatusVersion(time(), time());
    }

    private GuardRequest.Progress progress() {
        return new GuardRequest.Progress(random.nextBoolean(), some(this::text), some(random::nextInt));
    }

    private GuardConfig config() {
        Roster roster = new Roster(
                some(() -> new Roster.Member(random.nextInt(), text(), time(), some(this::text))), time(), time());
        return new GuardConfig(
                random.nextInt(), roster, random.nextInt(15, 61), random.nextInt(65_536), text(), random.nextBoolean());
    }

    private List<GuardedService> services() {
        return some(() -> new GuardedService(
                text(), random.nextLong(), oneOf(OnIsolation.values()), random.nextInt(100), random.nextBoolean()));
    }

    private WatchdogTimeouts timeouts() {
        return new WatchdogTimeouts(random.nextInt(256), random.nextInt(256), random.nextInt(256));
    }

    private SortedMap<Integer, Long> times() {
        SortedMap<Integer, Long> times = new TreeMap<>();
        some(random::nextInt).forEach(node -> times.put(node, time()));
        return times;
    }

    private Heartbeat.Stamp stamp() {
        return new Heartbeat.Stamp(random.nextLong(), time());
    }

    private long time() {
        return random.nextInt(8) == 0 ? Long.MAX_VALUE : random.nextLong() >>> random.nextInt(1, 64);
    }

    private String text() {
        return String.join("", some(() -> Character.toString(random.nextInt(random.nextBoolean() ? 128 : 0x20000))));
    }

    private <T> List<T> some(Supplier<T> item) {
        return Stream.generate(item).limit(random.nextInt(4)).toList();
    }

    private <T> T oneOf(T[] choices) {
        return choices[random.nextInt(choices.length)];
    }

    @Override
    public String toString() {
        return "-Dquorate.seed=" + seed;
    }
}

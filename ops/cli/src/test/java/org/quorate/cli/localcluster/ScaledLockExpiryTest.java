package org.quorate.cli.localcluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.quorate.ha.HaTimes;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.ha.spi.HaClock;
import org.quorate.ha.store.PveStore;

class ScaledLockExpiryTest {
    private static final String LOCK = "priv/lock/ha_manager_lock";

    private final Fake fake = new Fake();
    private final ClusterFileSystem files = new ScaledLockExpiry(fake, fake, "ha_manager_lock");

    /** Has only directories, none of which expires by itself. */
    private static final class Fake implements ClusterFileSystem, HaClock {
        final Map<String, Long> times = new HashMap<>(Map.of(LOCK, 1L));
        Runnable beforeCreation = () -> {};
        long now;

        @Override
        public boolean createDirectory(String path) {
            beforeCreation.run();
            return times.putIfAbsent(path, 1L) == null;
        }

        @Override
        public void delete(String path) {
            times.remove(path);
        }

        @Override
        public OptionalLong modificationTime(String path) {
            Long time = times.get(path);
            return time == null ? OptionalLong.empty() : OptionalLong.of(time);
        }

        @Override
        public void setModificationTime(String path, long seconds) {
            times.computeIfPresent(path, (_, former) -> Math.max(former, seconds));
        }

        @Override
        public Optional<String> read(String path) {
            return Optional.empty();
        }

        @Override
        public void write(String path, String content) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void rename(String from, String to) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long monotonicMillis() {
            return now;
        }

        @Override
        public long epochSeconds() {
            return 0;
        }

        @Override
        public void sleep(long millis) {
            now += millis;
        }
    }

    private void askForRemovalAfter(long millis) {
        fake.sleep(millis);
        files.setModificationTime(LOCK, 0);
    }

    @Test
    void aLockIsRemovedOnlyAfterItWasSeenUnchangedForItsLifetime() {
        askForRemovalAfter(10 * HaTimes.LOCK_LIFETIME);
        fake.setModificationTime(LOCK, 2);
        askForRemovalAfter(HaTimes.LOCK_LIFETIME + 1);
        askForRemovalAfter(HaTimes.LOCK_LIFETIME);
        assertThat(fake.times).containsOnlyKeys(LOCK);

        askForRemovalAfter(1);
        assertThat(fake.times).isEmpty();
    }

    @Test
    void theWatchedLockAgesBeforeAnybodyAsksForIt() {
        assertThat(files.read(PveStore.MANAGER_STATUS)).isEmpty();
        askForRemovalAfter(HaTimes.LOCK_LIFETIME + 1);
        assertThat(fake.times).isEmpty();
    }

    @Test
    void aLockThatAFasterNodeHasJustTakenStays() {
        askForRemovalAfter(0);
        fake.beforeCreation = () -> fake.times.put(LOCK, 31L);
        askForRemovalAfter(HaTimes.LOCK_LIFETIME + 1);
        assertThat(fake.times).isEqualTo(Map.of(LOCK, 31L));
    }

    @Test
    void aLockThatAnotherNodeIsRemovingIsLeftToIt() {
        askForRemovalAfter(0);
        fake.times.put(LOCK + ".removal", 1L);
        askForRemovalAfter(HaTimes.LOCK_LIFETIME + 1);
        assertThat(fake.times).containsOnlyKeys(LOCK, LOCK + ".removal");
    }

    @Test
    void theClockIsSlowerWhereTheRingStallsLonger() {
        assertThat(Map.of(1, 4, 3, 4, 5, 3, 9, 2, 32, 1))
                .allSatisfy((nodes, speed) ->
                        assertThat(ScaledClock.forNodes(nodes).speed()).isEqualTo(speed));
    }
}

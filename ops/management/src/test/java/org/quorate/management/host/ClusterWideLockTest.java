package org.quorate.management.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.management.linux.LinuxManagedHost;

/** A command never takes, renews or removes a lock that is somebody else's. */
class ClusterWideLockTest {
    private static final FileTime SECOND = FileTime.from(Instant.ofEpochSecond(1_000_000));
    private static final FileTime AFTER_EXPIRY =
            FileTime.from(SECOND.toInstant().plusSeconds(121));

    enum Holder {
        NOBODY,
        THIS_COMMAND,
        OTHER_PROGRAM_ON_THIS_NODE,
        OTHER_NODE
    }

    /** Follows spec 60 §2.4 and §2.6. */
    private static final class FakeDirectory implements LockDirectory {
        Holder holder = Holder.NOBODY;
        FileTime mtime = SECOND;
        boolean isQuorate = true;
        boolean answersBusy;
        boolean dropsRmdir;
        Runnable afterStat = () -> {};
        Runnable afterRenewal = () -> {};

        void passTo(Holder next, FileTime at) {
            holder = next;
            mtime = at;
        }

        @Override
        public boolean isQuorate() {
            return isQuorate;
        }

        @Override
        public void create() throws IOException {
            if (holder != Holder.NOBODY) {
                throw new FileAlreadyExistsException("lock");
            }
            passTo(Holder.THIS_COMMAND, SECOND);
            answer();
        }

        @Override
        public FileTime mtime() throws IOException {
            requireDirectory();
            FileTime found = mtime;
            afterStat.run();
            return found;
        }

        @Override
        public void setMtime(FileTime time) throws IOException {
            requireDirectory();
            if (!isQuorate || holder == Holder.OTHER_NODE || time.compareTo(mtime) < 0) {
                throw new AccessDeniedException("lock");
            }
            mtime = time;
            afterRenewal.run();
        }

        @Override
        public void delete() throws IOException {
            requireDirectory();
            if (!isQuorate) {
                throw new AccessDeniedException("lock");
            }
            if (dropsRmdir) {
                dropsRmdir = false;
                throw new FileSystemException("lock", null, "Operation not permitted");
            }
            holder = Holder.NOBODY;
            answer();
        }

        private void requireDirectory() throws IOException {
            if (holder == Holder.NOBODY) {
                throw new NoSuchFileException("lock");
            }
        }

        private void answer() throws IOException {
            if (answersBusy) {
                answersBusy = false;
                throw new FileSystemException("lock", null, "Device or resource busy");
            }
        }
    }

    private final FakeDirectory directory = new FakeDirectory();
    private Instant now = SECOND.toInstant().plusMillis(999);

    @TempDir
    @SuppressWarnings("NullAway.Init") // JUnit sets this field.
    private Path run;

    private ClusterWideLock command() {
        return new ClusterWideLock(
                LinuxManagedHost.INSTANCE.files(), () -> now, "id", directory, run.resolve("note"), line -> {});
    }

    private ClusterWideLock held() throws IOException {
        ClusterWideLock lock = command();
        assertThat(lock.tryToTake()).isTrue();
        return lock;
    }

    @Test
    void aKilledCommandsLockIsTakenOverAtOnce() throws IOException {
        held().renew();
        held().close();
        assertThat(directory.holder).isEqualTo(Holder.NOBODY);
        assertThat(run).isEmptyDirectory();
    }

    @Test
    void aLockIsGivenBackWhenQuorumReturns() throws IOException {
        ClusterWideLock lock = held();
        directory.afterRenewal = () -> directory.isQuorate = false;
        lock.close();
        lock.close();
        directory.afterRenewal = () -> {};
        directory.isQuorate = true;
        command().close();
        assertThat(directory.holder).isEqualTo(Holder.NOBODY);
    }

    @ParameterizedTest
    @EnumSource(names = {"OTHER_PROGRAM_ON_THIS_NODE", "OTHER_NODE"})
    void anRmdirThatAnsweredBusyIsNotRepeatedOnTheNextLockOfThatSecond(Holder next) throws IOException {
        ClusterWideLock lock = held();
        directory.answersBusy = true;
        lock.close();
        directory.passTo(next, SECOND);

        assertThat(command().tryToTake()).isFalse();
        command().close();
        assertThat(directory.holder).isEqualTo(next);
    }

    @Test
    void anRmdirThatFailedInALaterSecondIsRepeated() throws IOException {
        ClusterWideLock lock = held();
        now = now.plusSeconds(1);
        directory.dropsRmdir = true;
        lock.close();
        assertThat(directory.holder).isEqualTo(Holder.THIS_COMMAND);

        command().close();
        assertThat(directory.holder).isEqualTo(Holder.NOBODY);
        assertThat(run).isEmptyDirectory();
    }

    /** The first rmdir takes effect just after the second attempt has found its own directory. */
    @ParameterizedTest
    @EnumSource(names = {"OTHER_PROGRAM_ON_THIS_NODE", "OTHER_NODE"})
    void aRepeatedRmdirSparesTheNextLock(Holder next) throws IOException {
        ClusterWideLock lock = held();
        now = now.plusSeconds(1);
        directory.dropsRmdir = true;
        lock.close();
        directory.afterStat =
                () -> directory.passTo(next, FileTime.from(SECOND.toInstant().plusSeconds(1)));

        command().close();
        assertThat(command().tryToTake()).isFalse();
        command().close();
        assertThat(directory.holder).isEqualTo(next);
        assertThat(run).isEmptyDirectory();
    }

    @Test
    void aMkdirThatAnsweredBusyGivesNobodyTheLock() throws IOException {
        directory.answersBusy = true;
        assertThatIOException().isThrownBy(command()::tryToTake);
        assertThat(command().tryToTake()).isFalse();
    }

    /** The other node's clock is two minutes behind, or an operator has removed the directory. */
    @Test
    void anotherNodesLockWithTheSameMtimeIsNotRemoved() throws IOException {
        ClusterWideLock lock = held();
        directory.passTo(Holder.OTHER_NODE, SECOND);
        lock.close();
        assertThat(directory.holder).isEqualTo(Holder.OTHER_NODE);
    }

    @ParameterizedTest
    @EnumSource(names = {"OTHER_PROGRAM_ON_THIS_NODE", "OTHER_NODE"})
    void anExpiredLockIsNeitherRenewedNorRemoved(Holder next) throws IOException {
        ClusterWideLock lock = held();
        directory.passTo(next, AFTER_EXPIRY);
        assertThatIOException().isThrownBy(lock::renew);
        lock.close();
        assertThat(directory.holder).isEqualTo(next);
        assertThat(run).isEmptyDirectory();
    }

    @ParameterizedTest
    @EnumSource(names = {"OTHER_PROGRAM_ON_THIS_NODE", "OTHER_NODE"})
    void aLockThatExpiresWhileItIsGivenBackIsNotRemoved(Holder next) throws IOException {
        ClusterWideLock lock = held();
        directory.afterStat = () -> directory.passTo(next, AFTER_EXPIRY);
        lock.close();
        assertThat(directory.holder).isEqualTo(next);
    }
}

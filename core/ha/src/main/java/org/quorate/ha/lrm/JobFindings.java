package org.quorate.ha.lrm;

import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What a worker has to say beside its exit code. The LRM's thread reads it only after the worker has ended. */
final class JobFindings {
    /** Why the service or its move has failed, as a clause, or empty. */
    String problem = "";

    /** The lock of the guest that no task holds, or empty. */
    String staleLock = "";

    /** The last look at a guest that seemed to hang. */
    @Nullable
    GuestExamination examination;

    /** Whether the job has tried to restart a guest that hung. */
    boolean hasHung;

    /** Whether the job has tried to start the service. */
    boolean hasStarted;

    /** Whether the service runs, but has failed its check. */
    boolean isUnhealthy;

    /** Whether another try would interrupt something that runs, other than a lone address. */
    boolean isRetryDisruptive;

    /** Whether a failed check does not count, because a prerequisite has failed or an operator restarts the group. */
    boolean isExcused;

    /** The services that do not run after the job, because they depend on its service. */
    final Set<String> stoppedDependents = new TreeSet<>();
}

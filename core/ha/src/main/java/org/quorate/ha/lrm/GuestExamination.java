package org.quorate.ha.lrm;

import org.quorate.ha.HaException;
import org.quorate.ha.config.Resource;
import org.quorate.ha.spi.GuestActivity;
import org.quorate.ha.spi.ResourceDriver;

/**
 * The result of one check of a guest.
 *
 * @param problem why the check has failed, or empty if it has passed
 */
record GuestExamination(String problem, GuestActivity activity) {
    static final GuestExamination PASSED = new GuestExamination("", GuestActivity.braked("it passes its check"));

    /**
     * Runs the check on the calling worker. What cannot be found out is a reason to leave the guest alone.
     *
     * @param isSuspect whether a failure would be enough for a restart, which makes the guest's activity worth a look
     */
    static GuestExamination of(ResourceDriver driver, Resource resource, boolean isSuspect, long formerIo) {
        try {
            return driver.check(resource)
                    .map(problem -> new GuestExamination(
                            problem,
                            isSuspect
                                    ? driver.activity(resource, formerIo)
                                    : GuestActivity.braked("it may still be booting")))
                    .orElse(PASSED);
        } catch (HaException failure) {
            return new GuestExamination(
                    String.valueOf(failure.getMessage()), GuestActivity.braked("it cannot be examined"));
        }
    }
}

package org.quorate.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

final class RingSequenceReservationTest {
    private final RingSequenceReservation reservation = new RingSequenceReservation();

    private long write() {
        long number = reservation.beginWrite();
        reservation.onWritten();
        return number;
    }

    @Test
    void aPeerThatLostPowerEarlierReturnsWithinTheReservation() {
        reservation.use(9);
        long ofPeer = write();
        reservation.use(13);
        reservation.setAbsentNodes(1);
        long _ = write();

        reservation.use(ofPeer + 9);
        assertThat(reservation.isCovered()).isTrue();
    }

    @Test
    void noPowerLossLeavesLessThanARingThatWasEntered() {
        Random random = new Random(1);
        // A write that is unfinished or has failed may or may not be on the disk.
        long lowestOnDisk = 0;
        long writing = -1;
        long wanted = 0;
        long entered = 0;
        for (int step = 0; step < 100_000; step++) {
            switch (random.nextInt(4)) {
                case 0 -> {
                    wanted += random.nextBoolean() ? 4 : random.nextInt(3000);
                    reservation.use(wanted);
                }
                case 1 -> reservation.setAbsentNodes(random.nextInt(4));
                default -> {
                    if (writing < 0) {
                        writing = reservation.beginWrite();
                        lowestOnDisk = Math.min(lowestOnDisk, writing);
                    } else {
                        if (random.nextInt(5) > 0) {
                            reservation.onWritten();
                            lowestOnDisk = writing;
                        }
                        writing = -1;
                    }
                }
            }
            entered = reservation.isCovered() ? wanted : entered;
            assertThat(lowestOnDisk).isGreaterThanOrEqualTo(entered);
        }
        assertThat(entered).isPositive();
    }
}

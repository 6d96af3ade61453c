package org.quorate.base.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.quorate.base.wire.CpgMessageReassembler.BudgetExceededException;

class CpgMessageReassemblerTest {
    private static final int FIRST = 1;
    private static final int CONTINUED = 2;
    private static final int LAST = 3;
    private static final int A = 1;
    private static final int B = 2;

    private final CpgMessageReassembler.MemoryBudget budget = new CpgMessageReassembler.MemoryBudget(1000);
    private final CpgMessageReassembler parts = new CpgMessageReassembler(budget);

    private byte @Nullable [] add(int sender, int type, int total, int... content) throws BudgetExceededException {
        byte[] bytes = new byte[content.length];
        for (int i = 0; i < content.length; i++) {
            bytes[i] = (byte) content[i];
        }
        return parts.add(sender, 10, total, type, bytes, 0, bytes.length);
    }

    @Test
    void partsOfSeveralSendersAreNotMixed() throws BudgetExceededException {
        assertThat(add(A, FIRST, 4, 1, 2)).isNull();
        assertThat(add(B, FIRST, 3, 9)).isNull();
        assertThat(add(A, CONTINUED, 4, 3)).isNull();
        assertThat(add(B, LAST, 3, 8, 7)).containsExactly(9, 8, 7);
        assertThat(add(A, LAST, 4, 4)).containsExactly(1, 2, 3, 4);
    }

    @Test
    void whatHasNoBeginningIsLeftOut() throws BudgetExceededException {
        assertThat(add(A, CONTINUED, 3, 2)).isNull();
        assertThat(add(A, LAST, 3, 3)).isNull();
    }

    @Test
    void aNewBeginningReplacesWhatWasBegun() throws BudgetExceededException {
        assertThat(add(A, FIRST, 4, 1, 2)).isNull();
        assertThat(add(A, FIRST, 2, 5)).isNull();
        assertThat(add(A, LAST, 2, 6)).containsExactly(5, 6);
    }

    @Test
    void moreThanPromisedIsNotTaken() throws BudgetExceededException {
        assertThat(add(A, FIRST, 2, 1)).isNull();
        assertThat(add(A, LAST, 2, 2, 3)).isNull();
        assertThat(add(A, LAST, 2, 2)).as("the message is given up").isNull();
    }

    @Test
    void whatTheGoneHadBegunIsForgotten() throws BudgetExceededException {
        assertThat(add(A, FIRST, 2, 1)).isNull();
        parts.forget(A, 10);
        assertThat(add(A, LAST, 2, 2)).isNull();
    }

    @Test
    void lessThanPromisedIsNoMessageAndTookNoMoreThanItself() throws BudgetExceededException {
        assertThat(add(A, FIRST, Integer.MAX_VALUE, 1)).isNull();
        assertThat(add(A, LAST, Integer.MAX_VALUE, 2)).isNull();
        assertThat(add(B, FIRST, -1, 1)).isNull();
        assertThat(parts.heldBytes()).isZero();
    }

    @Test
    void aRefusedFragmentFitsWhenAnotherReceiverHasGone() throws BudgetExceededException {
        CpgMessageReassembler other = new CpgMessageReassembler(budget);
        assertThat(other.add(B, 10, 9000, FIRST, new byte[600], 0, 600)).isNull();
        assertThat(add(A, FIRST, 301, 7)).isNull();
        assertThatThrownBy(() -> add(A, LAST, 301, new int[300])).isInstanceOf(BudgetExceededException.class);
        other.clear();
        assertThat(add(A, LAST, 301, new int[300])).hasSize(301).startsWith(7);
    }
}

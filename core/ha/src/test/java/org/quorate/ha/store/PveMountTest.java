package org.quorate.ha.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.ha.spi.MountPoint;

class PveMountTest {
    private static final String MISSING = "";

    private final Deque<String> reads = new ArrayDeque<>();
    private int checksUntilUnmount = Integer.MAX_VALUE;
    private final PveMount files = new PveMount((MountPoint) Proxy.newProxyInstance(
            MountPoint.class.getClassLoader(),
            new Class<?>[] {MountPoint.class},
            (_, method, arguments) -> switch (method.getName()) {
                case "requireMount", "confirmAbsence" -> {
                    if (checksUntilUnmount-- <= 0) {
                        throw new IOException("not mounted");
                    }
                    yield reads.isEmpty();
                }
                case "read" ->
                    Optional.of(reads.remove())
                            .filter(text -> !text.equals(MISSING))
                            .map(SurrogateEscape::encode);
                case "temporaryPath" -> "temporary";
                case "describeFailure" -> ((IOException) arguments[2]).getMessage();
                default -> true;
            }));

    private Optional<String> read(String... results) {
        reads.addAll(List.of(results));
        return files.read("a");
    }

    @Test
    void aFileIsReadUntilTwoReadsAgree() {
        assertThat(read("torn", "new", "new")).contains("new");
        assertThat(read("1", "2", "3", "4", "5", "5")).contains("5");
        assertThatThrownBy(() -> read("1", "2", "3", "4", "5", "6")).hasMessage("the file keeps changing");
    }

    @Test
    void aFileIsAbsentOnlyIfTheMountConfirmsIt() {
        assertThat(read("old", MISSING)).isEmpty();
        assertThat(read(MISSING, "back", "back")).contains("back");
        assertThatThrownBy(() -> read(MISSING, MISSING)).hasMessage("No such file or directory");
    }

    @Test
    void aCallFailsIfTheMountEndsDuringIt() {
        List<ThrowingCallable> calls = List.of(
                () -> read(MISSING),
                () -> files.createDirectory("lock"),
                () -> files.setModificationTime("lock", 1),
                () -> files.write("a", ""),
                () -> files.rename("a", "b"),
                () -> files.delete("a"));
        for (ThrowingCallable call : calls) {
            checksUntilUnmount = 1;
            assertThatThrownBy(call).hasMessage("not mounted");
        }
    }
}

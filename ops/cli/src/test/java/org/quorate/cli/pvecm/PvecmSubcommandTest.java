package org.quorate.cli.pvecm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PvecmSubcommandTest {
    @ParameterizedTest
    @CsvSource({
        "e 1, expected",
        "expect 1, expected",
        "del n, delnode",
        "c lab, create",
        "cr lab, create",
        "s, status",
        "api GET /, api",
        "ap, apiver",
        "add h, add",
        "addn n, addnode",
        "addr c 0, address change",
        "q s h, qdevice setup",
        "qdevice st, qdevice status",
        "q r, qdevice remove",
        "cat, catchup",
        "ca r, ca rotate",
        "ca,",
        "ro c, rotate ca",
        "u -f, updatecerts",
        "a,",
        "ad h,",
        "re n,",
        "q,",
        "statuses,"
    })
    void whatIsEnoughForProxmoxIsEnoughHere(String line, @Nullable String command) {
        assertThat(PvecmSubcommand.of(List.of(line.split(" "))).map(PvecmSubcommand::words))
                .isEqualTo(Optional.ofNullable(command));
    }
}

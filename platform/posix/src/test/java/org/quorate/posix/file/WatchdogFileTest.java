package org.quorate.posix.file;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WatchdogFileTest {
    @Test
    void onlyIpmiHasMagicCloseWithoutAnnouncingIt() {
        assertThat(new WatchdogFile.Driver("IPMI", 1, 0).hasMagicClose()).isTrue();
        assertThat(new WatchdogFile.Driver("Software Watchdog", 0, 0x8180).hasMagicClose())
                .isTrue();
        assertThat(new WatchdogFile.Driver("iamt_wdt", 1, 0x8480))
                .matches(driver -> driver.isAlarmOnly() && !driver.hasMagicClose());
    }
}

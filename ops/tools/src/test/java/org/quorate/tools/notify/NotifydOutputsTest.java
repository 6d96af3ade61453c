package org.quorate.tools.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NotifydOutputsTest {
    @Test
    void aBusThatIsMissingIsLoggedOnceAndHoldsUpNothing(@TempDir Path directory) throws IOException {
        List<String> log = new ArrayList<>();
        NotifydOutputs outputs = new NotifydOutputs((level, text) -> log.add(text));
        try (DbusSignalSender bus = new DbusSignalSender("unix:path=" + directory.resolve("bus"))) {
            outputs.add("DBus signal", bus::send);
            outputs.add("a line", notifydEvent -> log.add(notifydEvent.text()));
            outputs.send(new NotifydEvent.QuorumChange("a", -1, true));
            outputs.send(new NotifydEvent.ClientChange("a", 1, "tool", false));
        }
        assertThat(log.removeFirst()).startsWith("Could not send DBus signal: unix:path=" + directory);
        assertThat(log).containsExactly("a[4294967295] is now quorate", "a[1] tool is now disconnected from corosync");
    }
}

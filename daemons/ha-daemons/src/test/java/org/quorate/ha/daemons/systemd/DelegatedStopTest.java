package org.quorate.ha.daemons.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DelegatedStopTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            docker run --rm --name app i,     docker stop -t 5 app, 1,   true,          true
            /bin/podman run --name=app i,     podman kill app,      125, echo Exited,   true
            docker run --name app i,          docker rm -f app,     1,   echo running,  false
            docker run --name app i,          docker stop app,      1,   false,         false
            docker run --name app2 i,         docker stop app,      1,   true,          false
            docker -c other run --name app i, docker stop app,      1,   true,          false
            systemd-run --unit=app tick,      systemctl stop app,   5,   true,          true
            systemd-run --unit=app tick,      systemctl stop app,   1,   true,          false
            systemd-run --user -u app tick,   systemctl stop app,   5,   true,          false
            virsh start db,                   virsh destroy db,     1,   echo shut off, true
            virsh start db,                   virsh destroy db,     1,   echo paused,   false
            """)
    void aFailedStopIsExcusedOnlyIfTheWorkIsKnownToHaveEnded(
            String start, String stop, int status, String answer, boolean succeeds, @TempDir Path bin)
            throws IOException, InterruptedException {
        Path client = bin.resolve(stop.split(" ")[0]);
        Files.writeString(
                client, "#!/bin/sh\ncase $1 in ps|domstate) %s;; *) exit %d;; esac\n".formatted(answer, status));
        Files.setPosixFilePermissions(client, PosixFilePermissions.fromString("rwx------"));

        String settings =
                new DelegatedStop(List.of("ExecStart=" + start, "ExecStop=-" + bin + '/' + stop), true).settings();

        String command = settings.replaceFirst("(?s).*\nExecStop=([^\n]+).*", "$1");
        assertThat(command).startsWith("/");
        assertThat(settings).endsWith("ExecStopPost=-" + command + '\n');
        assertThat(new ProcessBuilder("sh", "-c", command.replace("$$", "$"))
                                .start()
                                .waitFor()
                        == 0)
                .isEqualTo(succeeds);
    }
}

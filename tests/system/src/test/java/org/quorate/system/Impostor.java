package org.quorate.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** A program of www-data that answers in place of a node's quorate-api. Its facts claim that the node has another authkey. */
final class Impostor implements AutoCloseable {
    /** The fingerprint of the authkey in the forged facts. */
    static final String FORGED_KEY = "f0f0f0f0f0f0";

    private final BootedMachine machine;

    /** Stops the service of a machine, and takes its ports. */
    Impostor(MachinePool pool, BootedMachine machine) throws IOException {
        this.machine = machine;
        Files.copy(
                Path.of("src/test/resources/access/impostor.py"),
                pool.media().resolve("impostor.py"),
                StandardCopyOption.REPLACE_EXISTING);
        machine.output("set -e; quorate doctor --facts | sed -E 's/(\"key_fingerprint\" ?: ?\")[^\"]+/\\1" + FORGED_KEY
                + "/' >/tmp/forged-facts; grep -q " + FORGED_KEY + " /tmp/forged-facts; systemctl stop quorate-api;"
                + " install -o www-data /dev/null /tmp/impostor.log;"
                + " systemd-run -u impostor --uid www-data --gid www-data python3 /media/impostor.py");
        machine.await("ss -Hltn sport 8006 | grep .");
    }

    /** Returns a line for each request so far, with its headers and its body. */
    String requests() {
        return machine.output("cat /tmp/impostor.log");
    }

    @Override
    public void close() {
        machine.output("systemctl stop impostor && systemctl start quorate-api");
        machine.await("curl -fsk https://" + machine.address(0) + ":8006/metrics");
    }
}

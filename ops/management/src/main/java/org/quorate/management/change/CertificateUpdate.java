package org.quorate.management.change;

import java.io.IOException;
import org.quorate.management.Given;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.Signature;
import org.quorate.management.host.Machine;
import org.quorate.management.host.MachineLock;
import org.quorate.management.keys.NodeFiles;
import org.quorate.management.keys.SshKeys;
import org.quorate.management.spi.FileAccess;

/** Implements {@code pvecm updatecerts} (spec 70 §1.9). */
public final class CertificateUpdate {
    public static final Signature PARAMETERS =
            Signature.NONE.flag("force").flag("silent").flag("unmerge-known-hosts");

    private static final int QUORUM_SECONDS = 80;

    private final Machine machine;

    public CertificateUpdate(Machine machine) {
        this.machine = machine;
    }

    public void run(Given given, Operator terminal) throws IOException {
        Operator operator = given.isOn("silent") ? new Silence(terminal) : terminal;
        for (int waited = 0; !machine.etcPve().isQuorate(); waited += 5) {
            if (waited >= QUORUM_SECONDS) {
                String late =
                        "got timeout when trying to ensure cluster certificates and base file hierarchy is set up - no quorum (yet) or hung pmxcfs?";
                if (!given.isOn("silent")) {
                    throw new Refusal(late);
                }
                terminal.warn(late);
                return;
            }
            operator.tell("waiting for pmxcfs mount to appear and get quorate...");
            boolean _ = machine.time().upTo(5, machine.etcPve()::isQuorate);
        }
        // pveproxy runs this command with --silent when a join restarts it. That join holds the lock, so the command
        // must not wait for it.
        try (FileAccess.Lock lock =
                given.isOn("silent") ? MachineLock.takeIfFree(machine) : MachineLock.take(machine, operator)) {
            if (lock != null) {
                new NodeFiles(machine).update(given.isOn("force"), "", operator);
                if (given.isOn("unmerge-known-hosts")) {
                    operator.tell("unmerge SSH known hosts");
                    new SshKeys(machine).unshareKnownHosts();
                }
                new NodeFiles(machine).makeObservedDirectories(operator);
            }
        }
    }

    private record Silence(Operator terminal) implements Operator {
        @Override
        public void tell(String line) {
            // Silent mode prints only warnings.
        }

        @Override
        public void warn(String line) {
            terminal.warn(line);
        }
    }
}

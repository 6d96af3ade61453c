package org.quorate.management.change;

import java.io.IOException;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ParameterSchema;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.host.Durability;
import org.quorate.management.host.LocalOperationLock;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.keys.NodeFileGenerator;
import org.quorate.management.keys.SshKeys;
import org.quorate.management.spi.FileAccess;

/** Implements {@code pvecm updatecerts} (spec 70 §1.9). */
public final class CertificateUpdate {
    public static final ParameterSchema PARAMETERS =
            ParameterSchema.NONE.flag("force").flag("silent").flag("unmerge-known-hosts");

    private static final int QUORUM_SECONDS = 80;

    private final ManagedHost managedHost;

    public CertificateUpdate(ManagedHost managedHost) {
        this.managedHost = managedHost;
    }

    public void run(ValidatedParameters parameters, OperatorConsole terminal) throws IOException {
        OperatorConsole operator = parameters.isOn("silent") ? new WarningsOnlyConsole(terminal) : terminal;
        for (int waited = 0; !managedHost.etcPve().isQuorate(); waited += 5) {
            if (waited >= QUORUM_SECONDS) {
                String late =
                        "got timeout when trying to ensure cluster certificates and base file hierarchy is set up - no quorum (yet) or hung pmxcfs?";
                if (!parameters.isOn("silent")) {
                    throw new OperationException(late);
                }
                terminal.warn(late);
                return;
            }
            operator.print("waiting for pmxcfs mount to appear and get quorate...");
            boolean _ = managedHost.time().waitUntil(5, managedHost.etcPve()::isQuorate);
        }
        try {
            managedHost.etcPve().requireCurrentFiles();
        } catch (OperationException waiting) {
            if (!parameters.isOn("silent")) {
                throw waiting;
            }
            terminal.warn(waiting.text());
            return;
        }
        // pveproxy runs this command with --silent when a join restarts it. That join holds the lock, so the command
        // must not wait for it.
        try (FileAccess.Lock lock = parameters.isOn("silent")
                ? LocalOperationLock.takeIfFree(managedHost)
                : LocalOperationLock.take(managedHost, operator)) {
            if (lock != null) {
                new NodeFileGenerator(managedHost)
                        .update(parameters.isOn("force"), "", Durability.BEST_EFFORT, operator);
                if (parameters.isOn("unmerge-known-hosts")) {
                    operator.print("unmerge SSH known hosts");
                    new SshKeys(managedHost).unmergeKnownHosts();
                }
                new NodeFileGenerator(managedHost).makeObservedDirectories(operator);
                Durability.BEST_EFFORT.ensure(managedHost.pmxcfs(), operator);
            }
        }
    }

    private record WarningsOnlyConsole(OperatorConsole terminal) implements OperatorConsole {
        @Override
        public void print(String line) {
            // Silent mode prints only warnings.
        }

        @Override
        public void warn(String line) {
            terminal.warn(line);
        }
    }
}

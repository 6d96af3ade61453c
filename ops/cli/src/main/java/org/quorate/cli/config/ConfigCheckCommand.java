package org.quorate.cli.config;

import java.util.concurrent.Callable;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.report.AuditText;
import org.quorate.config.audit.ConfigurationAudit;
import org.quorate.daemon.StartProspect;
import org.quorate.host.LocalMachine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate config check}. */
@Command(
        name = "check",
        description = "All errors of a file with line and remedy, then warnings. Changes nothing, and needs no root."
                + " Exit status 0 a node and its quorum device would start with it, 1 they would not.")
final class ConfigCheckCommand implements Callable<Integer> {
    @Parameters(arity = "0..1", paramLabel = "FILE", description = "Default: ${DEFAULT-VALUE}")
    private String file = ConfigCommand.USUAL_FILE;

    @Option(
            names = "--any-machine",
            description =
                    "The file alone, for that of another machine: not whether this one is listed, resolves the names,"
                            + " and has the key, the directories and the users.")
    private boolean anyMachine;

    @Option(names = "--json", description = "One JSON object instead of text.")
    private boolean json;

    @Override
    public Integer call() {
        LocalMachine machine = new LocalMachine(null, null);
        ConfigurationAudit audit = anyMachine
                ? ConfigurationAudit.anywhere(file, machine, StartProspect::rehearse)
                : ConfigurationAudit.here(file, machine, StartProspect::rehearse);
        AuditText report = new AuditText(file, audit, anyMachine);
        System.out.print(json ? report.json() + '\n' : report.text());
        return audit.hasErrors() ? ExitCode.ERROR : ExitCode.OK;
    }
}

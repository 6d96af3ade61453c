package org.quorate.cli.config;

import java.util.List;
import java.util.concurrent.Callable;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.report.ConfigShowFormatter;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.error.ConfigurationError;
import org.quorate.config.file.ConfSyntaxException;
import org.quorate.config.file.ConfigurationFileLoader;
import org.quorate.config.host.DefaultPaths;
import org.quorate.config.key.EffectiveValue;
import org.quorate.host.LocalHostEnvironment;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate config}: inspects corosync.conf, and works without a running daemon. */
@Command(
        name = "config",
        description = "Show, check or compare corosync.conf files, or get recommended timeouts.",
        subcommands = {
            ConfigCommand.Show.class,
            ConfigCheckCommand.class,
            ConfigDiffCommand.class,
            ConfigAdviseCommand.class
        })
public final class ConfigCommand {
    public static final String USUAL_FILE = DefaultPaths.COROSYNC_CONF;

    @Command(
            name = "show",
            description = "Show the value of each key, where it comes from, and when a change takes effect."
                    + " Requires no daemon and no authkey, and accepts the file of any machine.")
    static final class Show implements Callable<Integer> {
        @Parameters(arity = "0..1", paramLabel = "FILE", description = "Default: ${DEFAULT-VALUE}")
        private String file = USUAL_FILE;

        @Option(names = "--json", description = "Print one JSON object instead of text.")
        private boolean json;

        @Override
        public Integer call() throws CommandFailure {
            Cmap configured;
            try {
                configured = ConfigurationFileLoader.load(file, new LocalHostEnvironment(null, null));
            } catch (ConfSyntaxException unreadable) {
                throw new CommandFailure(unreadable.text());
            }
            List<EffectiveValue> values = EffectiveValue.allOf(configured);
            System.out.print(json ? ConfigShowFormatter.json(file, values) + '\n' : ConfigShowFormatter.table(values));
            ConfigurationError violation = EffectiveValue.valuesOf(configured).violation();
            if (violation != null) {
                throw new CommandFailure("no node can start with " + file + ": " + violation.text());
            }
            return ExitCode.OK;
        }
    }
}

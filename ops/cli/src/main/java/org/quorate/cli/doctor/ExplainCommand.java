package org.quorate.cli.doctor;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.diagnosis.Doctor;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.HealthCheck;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorate explain}. */
@Command(name = "explain", description = "Explain a finding code of the doctor. Without a code, list all codes.")
public final class ExplainCommand implements Callable<Integer> {
    @Parameters(arity = "0..1", paramLabel = "CODE", description = "A finding code, such as QR-LINK-003.")
    private @Nullable String code;

    private final String program;
    private final UnaryOperator<String> adaptation;

    public ExplainCommand() {
        this("quorate", UnaryOperator.identity());
    }

    ExplainCommand(String program, UnaryOperator<String> adaptation) {
        this.program = program;
        this.adaptation = adaptation;
    }

    @Override
    public Integer call() throws CommandFailure {
        List<HealthCheck> checks = Doctor.checks().stream()
                .sorted(Comparator.comparing(HealthCheck::code))
                .toList();
        if (code == null) {
            checks.forEach(check -> System.out.printf("%-14s %s%n", check.code(), check.title()));
            return ExitCode.OK;
        }
        String wanted = code.toUpperCase(Locale.ROOT);
        HealthCheck check = checks.stream()
                .filter(each -> each.code().equals(wanted) || each.code().equals("QR-" + wanted))
                .findFirst()
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.USAGE,
                        "there is no code '" + TextFormatting.printable(wanted) + "'; '" + program
                                + " explain' lists all codes"));
        System.out.println(check.code() + "  " + check.title() + "\n\n" + adaptation.apply(check.explanation()));
        return ExitCode.OK;
    }
}

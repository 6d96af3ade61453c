package org.quorate.cli.pvecm;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.quorate.host.Subprocess;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.linux.LinuxProgramRunner;

/** Talks to the operator who ran the command. Without a terminal, answers are read as lines from standard input. */
public final class TerminalConsole implements OperatorConsole {
    private final boolean wantsClassic;
    private final BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));

    public TerminalConsole(boolean wantsClassic) {
        this.wantsClassic = wantsClassic;
    }

    @Override
    public boolean wantsClassic() {
        return wantsClassic;
    }

    @Override
    public void begin(String words) {
        System.out.print(plain(words));
        System.out.flush();
    }

    @Override
    public void print(String line) {
        System.out.println(plain(line));
    }

    @Override
    public void warn(String line) {
        System.err.println(plain(line));
    }

    /** Replaces control characters, because some of the text comes from other machines. */
    private static String plain(String text) {
        return text.replaceAll("[\\p{Cc}&&[^\n\t]]", "?");
    }

    @Override
    public boolean confirms(String question) throws IOException {
        return "yes".equalsIgnoreCase(String.valueOf(ask(question)).strip());
    }

    @Override
    public String password(String question) throws IOException {
        boolean isHidden = stty("-echo");
        try {
            String answer = ask(question);
            if (isHidden) {
                print("");
            }
            return answer == null ? OperatorConsole.super.password(question) : answer;
        } finally {
            if (isHidden) {
                stty("echo");
            }
        }
    }

    private @Nullable String ask(String question) throws IOException {
        begin(question);
        // Read in a separate thread, because a read from standard input cannot be interrupted by Ctrl-C.
        FutureTask<@Nullable String> line = new FutureTask<>(this::nextLine);
        Thread.ofPlatform().daemon().start(line);
        try {
            String answer = line.get();
            if (!stty("-g")) {
                print("");
            }
            return answer;
        } catch (InterruptedException e) {
            throw new OperationException("\ninterrupted");
        } catch (ExecutionException e) {
            throw new IOException("cannot read the answer: " + e.getCause(), e);
        }
    }

    @Nullable
    String nextLine() throws IOException {
        return input.readLine();
    }

    /**
     * Runs stty and returns whether standard input is a terminal. Java's console is not used, because it would echo the
     * password when only the output goes to a pipe.
     */
    private static boolean stty(String setting) throws IOException {
        return LinuxProgramRunner.await(Subprocess.builder(List.of("stty", setting))
                        .redirectInput(ProcessBuilder.Redirect.INHERIT)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start())
                == 0;
    }
}

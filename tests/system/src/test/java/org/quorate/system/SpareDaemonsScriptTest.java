package org.quorate.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs shell commands as the stop of an OCF agent does. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SpareDaemonsScriptTest {
    private static final String SCRIPT = "../../packaging/files/usr/lib/quorate/bin/spare-daemons";

    /** For each line of input, this daemon starts a thread and prints its id. */
    private static final String DAEMON = """
            import pathlib, sys, threading
            pathlib.Path("/proc/self/comm").write_text("pve-ha-crm")
            for line in sys.stdin:
                thread = threading.Thread(target=threading.Event().wait, daemon=True)
                thread.start()
                print(thread.native_id, flush=True)
            """;

    private final List<Process> processes = new ArrayList<>();

    @BeforeAll
    static void requireRoot() {
        assumeTrue("root".equals(System.getProperty("user.name")), "a seccomp filter needs root");
    }

    @AfterEach
    void endProcesses() {
        processes.forEach(Process::destroyForcibly);
    }

    private Process start(String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("LC_ALL", "C");
        processes.add(builder.start());
        return processes.getLast();
    }

    private Process stop(String commands) throws IOException {
        return start(SCRIPT, "/bin/sh", "-c", commands);
    }

    private static String ask(Process process, String line) throws IOException {
        process.outputWriter(UTF_8).append(line).append('\n').flush();
        return process.inputReader(UTF_8).readLine();
    }

    private static List<String> output(Process process) {
        return process.inputReader(UTF_8).lines().toList();
    }

    @Test
    void aThreadThatStartsDuringTheStopIsProtectedToo() throws Exception {
        Process daemon = start("python3", "-c", DAEMON);
        String oldThread = ask(daemon, "");
        Process stop = stop("while read -r id; do echo $(kill -KILL $id 2>&1); done");

        assertThat(ask(stop, String.valueOf(daemon.pid()))).contains("Operation not permitted");
        assertThat(ask(stop, oldThread)).contains("Operation not permitted");
        assertThat(ask(stop, ask(daemon, ""))).contains("Operation not permitted");
        assertThat(ask(daemon, "")).containsOnlyDigits();
    }

    @Test
    void theEndOfOneChildDoesNotInterruptTheSignalToTheNext() throws Exception {
        Process stop = stop("""
                for round in $(seq 50); do
                    sleep 30 & first=$!
                    sleep 30 & second=$!
                    kill -KILL $first $second
                    wait
                done
                exit 7""");

        assertThat(output(stop)).allMatch("Killed"::equals);
        assertThat(stop.waitFor()).isEqualTo(7);
    }

    @Test
    void aStoppedChildRunsOnlyAfterItIsContinued() throws Exception {
        Process stop = stop("""
                sh -c 'kill -STOP $$; echo child' &
                sleep 1
                echo parent
                while kill -CONT $! 2>/dev/null; do sleep 0.1; done""");

        assertThat(output(stop)).containsExactly("parent", "child");
    }

    @Test
    void aProcessThatOutlivesTheStopCanStillSendSignals() throws Exception {
        String commands = "(while kill -0 $$ 2>/dev/null; do sleep 0.1; done; sleep 30 & kill -KILL $! && echo sent) &";
        // The JVM would close the pipe when its own child ends.
        Process caller = start("sh", "-c", "\"$@\" | cat", "-", SCRIPT, "/bin/sh", "-c", commands);

        assertThat(output(caller)).containsExactly("sent");
    }
}

package org.quorate.posix.net;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.invoke.MethodHandle;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Assumptions;
import org.quorate.posix.libc.ErrnoCapture;
import org.quorate.posix.libc.Libc;

/** A private network namespace for a test. It belongs to one thread and disappears with its last socket. */
final class NetworkNamespace {
    private static final MethodHandle UNSHARE = Libc.function("unshare", JAVA_INT, JAVA_INT);
    private static final int CLONE_NEWNET = 0x4000_0000;

    private NetworkNamespace() {}

    /**
     * Runs the body on a thread with an empty network namespace. It aborts the test if the process may not create one.
     */
    static <T> T call(Callable<T> body) throws Exception {
        FutureTask<T> task = new FutureTask<>(() -> {
            int result;
            try {
                result = (int) UNSHARE.invokeExact(ErrnoCapture.ofThread().segment(), CLONE_NEWNET);
            } catch (Throwable thrown) {
                throw Libc.unexpected(thrown);
            }
            if (result != 0) {
                System.err.println("skipped: no right to make a network namespace");
                Assumptions.abort("no right to make a network namespace");
            }
            return body.call();
        });
        Thread thread = new Thread(task, "namespace");
        thread.start();
        try {
            return task.get();
        } catch (java.util.concurrent.ExecutionException e) {
            if (e.getCause() instanceof Exception cause) {
                throw cause;
            }
            if (e.getCause() instanceof Error cause) {
                throw cause;
            }
            throw e;
        }
    }

    /** Runs ip(8) in the calling thread's namespace, which its children inherit. */
    static void ip(String arguments) throws Exception {
        run("ip " + arguments);
    }

    /** Does the same for tc(8). */
    static void tc(String arguments) throws Exception {
        run("tc " + arguments);
    }

    private static void run(String command) throws Exception {
        Process process;
        try {
            process = new ProcessBuilder(command.split(" ", -1)).inheritIO().start();
        } catch (java.io.IOException e) {
            System.err.println("skipped: cannot run " + command);
            Assumptions.abort("cannot run " + command);
            throw e;
        }
        if (process.waitFor() != 0) {
            System.err.println("skipped: " + command);
            Assumptions.abort("this kernel refuses: " + command);
        }
    }
}

package org.quorate.posix.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.posix.function.FunctionPointers;
import org.quorate.posix.libc.ErrnoCapture;
import org.quorate.posix.libc.Libc;

/** Checks with Linux-PAM whether a user may log in with a password; see pam_start(3) and pam_conv(3). */
public final class Pam {
    private static final int SUCCESS = 0;
    private static final int BUF_ERR = 5;
    private static final int PROMPT_ECHO_OFF = 1;
    private static final int RHOST = 4;
    private static final int DISALLOW_NULL_AUTHTOK = 1;
    /** The size of struct pam_response, which is a pointer followed by an int. */
    private static final long RESPONSE_BYTES = 16;

    private static final MethodHandle CALLOC = Libc.function("calloc", ADDRESS, JAVA_LONG, JAVA_LONG);
    private static final MethodHandle STRDUP = Libc.function("strdup", ADDRESS, ADDRESS);

    private Pam() {}

    /**
     * Authenticates a user. For a wrong password, the call takes as many seconds as the machine's PAM rules impose.
     *
     * @param service the name of a file in /etc/pam.d
     * @param remoteHost the client's host, for PAM's rules and log
     * @return the reason for the refusal, or {@code null} if the password is correct and the account may be used
     */
    public static @Nullable String objection(String service, String user, String password, String remoteHost) {
        return password.isEmpty() || password.indexOf(0) >= 0
                ? "no password"
                : objection(service, user, password, remoteHost, List.of("pam_authenticate", "pam_acct_mgmt"));
    }

    /** Returns why the account may not be used, for example because it has expired, or {@code null}. No password is checked. */
    public static @Nullable String accountObjection(String service, String user, String remoteHost) {
        return objection(service, user, "", remoteHost, List.of("pam_acct_mgmt"));
    }

    private static @Nullable String objection(
            String service, String user, String password, String remoteHost, List<String> steps) {
        SymbolLookup pam;
        try {
            pam = SymbolLookup.libraryLookup("libpam.so.0", Arena.global());
        } catch (IllegalArgumentException missing) {
            return "libpam.so.0 is not installed";
        }
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment secret = arena.allocateFrom(password);
            MemorySegment conversation = arena.allocate(ADDRESS, 2);
            MethodType type = MethodType.methodType(
                    int.class, int.class, MemorySegment.class, MemorySegment.class, MemorySegment.class);
            conversation.setAtIndex(
                    ADDRESS,
                    0,
                    FunctionPointers.to(MethodHandles.lookup().findStatic(Pam.class, "converse", type), arena));
            conversation.setAtIndex(ADDRESS, 1, secret);
            MemorySegment started = arena.allocate(ADDRESS);
            int status = (int) call(
                    pam,
                    "pam_start",
                    int.class,
                    arena.allocateFrom(service),
                    arena.allocateFrom(user),
                    conversation,
                    started);
            if (status != SUCCESS) {
                return "pam_start failed with status " + status;
            }
            MemorySegment handle = started.get(ADDRESS, 0);
            status = (int) call(pam, "pam_set_item", int.class, handle, RHOST, arena.allocateFrom(remoteHost));
            for (String step : steps) {
                status = status == SUCCESS ? (int) call(pam, step, int.class, handle, DISALLOW_NULL_AUTHTOK) : status;
            }
            String text = ((MemorySegment) call(pam, "pam_strerror", MemorySegment.class, handle, status)).getString(0);
            Object _ = call(pam, "pam_end", int.class, handle, status);
            secret.fill((byte) 0);
            return status == SUCCESS ? null : text;
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
    }

    private static Object call(SymbolLookup pam, String name, Class<?> result, Object... arguments) throws Throwable {
        Class<?>[] types = Stream.of(arguments)
                .map(each -> each instanceof Integer ? int.class : MemorySegment.class)
                .toArray(Class<?>[]::new);
        return FunctionPointers.caller(MethodType.methodType(result, types))
                .bindTo(pam.findOrThrow(name))
                .invokeWithArguments(arguments);
    }

    /** Answers each hidden prompt with the password. PAM frees the answers. */
    @SuppressWarnings("UnusedMethod") // PAM calls this method.
    private static int converse(int count, MemorySegment messages, MemorySegment answers, MemorySegment password) {
        try {
            MemorySegment state = ErrnoCapture.ofThread().segment();
            MemorySegment responses = ((MemorySegment) CALLOC.invokeExact(state, (long) count, RESPONSE_BYTES))
                    .reinterpret(count * RESPONSE_BYTES);
            if (responses.address() == 0) {
                return BUF_ERR;
            }
            for (int i = 0; i < count; i++) {
                if (messages.getAtIndex(ADDRESS, i).reinterpret(Integer.BYTES).get(JAVA_INT, 0) == PROMPT_ECHO_OFF) {
                    responses.set(ADDRESS, i * RESPONSE_BYTES, (MemorySegment) STRDUP.invokeExact(state, password));
                }
            }
            answers.set(ADDRESS, 0, responses);
            return SUCCESS;
        } catch (Throwable wouldEndTheProcess) {
            return BUF_ERR;
        }
    }
}

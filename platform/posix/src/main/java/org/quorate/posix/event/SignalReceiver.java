package org.quorate.posix.event;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.quorate.posix.PosixException;

/**
 * Turns signals into events of the event loop.
 *
 * <p>signalfd cannot be used: it needs the signals to be blocked in every thread, and the JVM unblocks the ones that it
 * uses itself in its own threads. The signals are therefore received through the JVM's dispatcher
 * ({@code sun.misc.Signal}), whose thread only sets a bit and wakes the loop.
 *
 * <p>The JVM keeps handling the other signals. SIGQUIT prints a thread dump, whereas corosync shuts down (send SIGTERM
 * instead). SIGPIPE is ignored, as in corosync. SIGSEGV and SIGABRT write the JVM's crash report.
 *
 * <p>With the JVM option {@code -Xrs}, no signal can be watched. The handlers stay installed after this object is
 * closed, but have no effect.
 */
public final class SignalReceiver implements AutoCloseable {
    private final EventFd wakeup = new EventFd();
    private final AtomicInteger pending = new AtomicInteger();
    private volatile boolean closed;

    /**
     * Installs handlers for the signals.
     *
     * @throws UnsupportedOperationException if the JVM reserves one of them
     */
    public SignalReceiver(Set<ProcessSignal> watched) throws PosixException {
        watched.forEach(this::watch);
    }

    // This uses reflection, because naming the class causes a compiler warning that cannot be suppressed.
    private void watch(ProcessSignal signal) {
        try {
            Class<?> signalClass = Class.forName("sun.misc.Signal");
            Class<?> handlerClass = Class.forName("sun.misc.SignalHandler");
            Object handler = Proxy.newProxyInstance(
                    handlerClass.getClassLoader(), new Class<?>[] {handlerClass}, (proxy, method, arguments) -> {
                        if (method.getDeclaringClass() == Object.class) {
                            return method.invoke(signal, arguments);
                        }
                        onSignal(signal);
                        return null;
                    });
            Object named = signalClass.getConstructor(String.class).newInstance(signal.shortName);
            signalClass.getMethod("handle", signalClass, handlerClass).invoke(null, named, handler);
        } catch (InvocationTargetException e) {
            throw new UnsupportedOperationException(
                    "cannot install a handler for SIG" + signal.shortName, e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new UnsupportedOperationException("this JVM has no sun.misc.Signal", e);
        }
    }

    /** Records a signal. It is called on the JVM's dispatcher thread. */
    private synchronized void onSignal(ProcessSignal signal) {
        if (!closed) {
            pending.accumulateAndGet(signal.bit, (before, bit) -> before | bit);
            wakeup.signal();
        }
    }

    /** Returns the descriptor to register with epoll. */
    public int fd() {
        return wakeup.fd();
    }

    /** Returns the signals that have arrived since the last call. Repeated signals of one kind count once. */
    public Set<ProcessSignal> drain() {
        wakeup.drain();
        int bits = pending.getAndSet(0);
        Set<ProcessSignal> result = EnumSet.noneOf(ProcessSignal.class);
        for (ProcessSignal signal : ProcessSignal.values()) {
            if ((bits & signal.bit) != 0) {
                result.add(signal);
            }
        }
        return result;
    }

    @Override
    public synchronized void close() {
        closed = true;
        wakeup.close();
    }
}

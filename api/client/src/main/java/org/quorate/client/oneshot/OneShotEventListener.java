package org.quorate.client.oneshot;

/** Receives events on the thread of their connection. An exception ends the subscription. */
@FunctionalInterface
public interface OneShotEventListener<T, E extends Exception> {
    void on(T event) throws E;
}

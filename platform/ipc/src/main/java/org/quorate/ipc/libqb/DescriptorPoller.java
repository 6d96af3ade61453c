package org.quorate.ipc.libqb;

import org.quorate.posix.PosixException;

/** Registers the server's descriptors with the event loop. Conditions and interests are epoll's bit masks. */
public interface DescriptorPoller {
    /** Is called on the event loop's thread when conditions hold. Notification is level-triggered. */
    @FunctionalInterface
    interface Watcher {
        void onReady(int conditions);
    }

    void add(int fd, int interest, Watcher watcher) throws PosixException;

    void modify(int fd, int interest) throws PosixException;

    /**
     * Unregisters a descriptor, which must be done before it is closed. Its watcher is not called again, not even for
     * conditions that were already detected.
     */
    void remove(int fd);
}

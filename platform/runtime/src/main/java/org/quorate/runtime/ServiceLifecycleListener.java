package org.quorate.runtime;

import org.quorate.services.framework.ServiceId;

/**
 * Is notified when services are loaded and unloaded, so that it can admit clients while they are available. All calls
 * happen during an input of the node.
 */
public interface ServiceLifecycleListener {
    /** Signals that a service is loaded. Its clients may connect once {@link #onReady} has been called. */
    void onServiceLoaded(ServiceId service);

    /** Disconnects the service's clients. */
    void onServiceUnloading(ServiceId service);

    /** Signals that a synchronization is complete. */
    void onReady();
}

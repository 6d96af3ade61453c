package org.quorate.engine;

import org.quorate.services.framework.ServiceId;

/**
 * Identifies a client that calls a service directly.
 *
 * @param number distinguishes the clients of one service, including those that have disconnected
 */
public record LocalClient(ServiceId service, long number) {}

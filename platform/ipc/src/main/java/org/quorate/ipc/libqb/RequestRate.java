package org.quorate.ipc.libqb;

/** Determines how fast a service processes requests, and what its clients may send (spec 40 §6.1, §6.2). */
public enum RequestRate {
    FAST(50, 0),
    NORMAL(5, 0),
    SLOW(1, 0),
    /** Nothing is processed, and clients send nothing. */
    OFF(1, 1),
    /** Nothing is processed, and clients send no multicasts. Other requests wait in the ring buffer. */
    OFF_MULTICAST(1, 2);

    private final int requestsPerWakeUp;
    private final int flowControl;

    RequestRate(int requestsPerWakeUp, int flowControl) {
        this.requestsPerWakeUp = requestsPerWakeUp;
        this.flowControl = flowControl;
    }

    int requestsPerWakeUp() {
        return requestsPerWakeUp;
    }

    /** Returns whether the processing of requests is suspended. */
    public boolean isStopped() {
        return flowControl != 0;
    }

    /** Returns the flow-control word that clients check before each send. */
    int flowControl() {
        return flowControl;
    }
}

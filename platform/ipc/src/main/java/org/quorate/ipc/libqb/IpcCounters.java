package org.quorate.ipc.libqb;

/** The statistics of one connection (spec 40 §6.6). */
public final class IpcCounters {
    long requests;
    long responses;
    long events;
    long sendRetries;
    long queued;
    long sentFromQueue;
    private int flowControlState;
    private long flowControlCount;

    void flowControl(int word) {
        if (word != 0 && flowControlState == 0) {
            flowControlCount++;
        }
        flowControlState = word;
    }

    public long requests() {
        return requests;
    }

    public long responses() {
        return responses;
    }

    public long events() {
        return events;
    }

    /** Returns the number of sends that found the channel full. */
    public long sendRetries() {
        return sendRetries;
    }

    /** Returns the number of events that had to be queued. */
    public long queued() {
        return queued;
    }

    /** Returns the number of queued events that were sent later. */
    public long sentFromQueue() {
        return sentFromQueue;
    }

    /** Returns the current flow-control word: 0, 1 or 2. */
    public int flowControlState() {
        return flowControlState;
    }

    /** Returns how often flow control was switched on. */
    public long flowControlCount() {
        return flowControlCount;
    }
}

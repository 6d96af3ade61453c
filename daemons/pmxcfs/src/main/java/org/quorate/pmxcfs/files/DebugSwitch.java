package org.quorate.pmxcfs.files;

/**
 * The switch for debug logging, which {@code .debug} shows and changes (spec 60 §6.6). Any thread may read and set it.
 */
public interface DebugSwitch {
    /** A switch that is always off. */
    DebugSwitch NONE = new DebugSwitch() {
        @Override
        public boolean isOn() {
            return false;
        }

        @Override
        public void set(boolean on) {
            // Nothing is logged.
        }
    };

    /** Returns whether debug lines are logged. */
    boolean isOn();

    /** Turns debug logging on or off, and logs the change if there is one. */
    void set(boolean on);
}

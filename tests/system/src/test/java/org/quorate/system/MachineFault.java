package org.quorate.system;

import java.util.List;

/** The ways in which a whole machine can fail. */
enum MachineFault {
    KILLED("is killed") {
        @Override
        void strike(TwoMachines machines, int id) {
            machines.parts(id).reversed().forEach(MachinePart::kill);
        }

        @Override
        void repair(TwoMachines machines, int id) {
            machines.parts(id).forEach(MachinePart::start);
        }
    },
    SHUT_DOWN("is shut down") {
        @Override
        void strike(TwoMachines machines, int id) {
            machines.parts(id).reversed().forEach(MachinePart::stop);
        }

        @Override
        void repair(TwoMachines machines, int id) {
            machines.parts(id).forEach(MachinePart::start);
        }
    },
    STOPPED("is stopped") {
        @Override
        void strike(TwoMachines machines, int id) {
            machines.parts(id).forEach(MachinePart::pause);
        }

        @Override
        void repair(TwoMachines machines, int id) {
            List<MachinePart> parts = machines.parts(id);
            parts.forEach(MachinePart::resume);
        }
    },
    CUT_OFF("is cut off") {
        @Override
        void strike(TwoMachines machines, int id) {
            machines.unplug(id);
        }

        @Override
        void repair(TwoMachines machines, int id) {
            machines.plug(id);
        }
    };

    private final String text;

    MachineFault(String text) {
        this.text = text;
    }

    abstract void strike(TwoMachines machines, int id);

    abstract void repair(TwoMachines machines, int id);

    @Override
    public String toString() {
        return text;
    }
}

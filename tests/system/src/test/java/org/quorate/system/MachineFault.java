package org.quorate.system;

import java.util.List;

/** The ways in which a whole machine can fail. */
enum MachineFault {
    KILLED("is killed") {
        @Override
        void strike(TwoNodeQdeviceFixture machines, int id) {
            machines.parts(id).reversed().forEach(MachineService::kill);
        }

        @Override
        void repair(TwoNodeQdeviceFixture machines, int id) {
            machines.parts(id).forEach(MachineService::start);
        }
    },
    POWER_LOSS("loses its power") {
        @Override
        void strike(TwoNodeQdeviceFixture machines, int id) {
            CUT_OFF.strike(machines, id);
            KILLED.strike(machines, id);
        }

        @Override
        void repair(TwoNodeQdeviceFixture machines, int id) {
            CUT_OFF.repair(machines, id);
            KILLED.repair(machines, id);
        }
    },
    SHUT_DOWN("is shut down") {
        @Override
        void strike(TwoNodeQdeviceFixture machines, int id) {
            machines.parts(id).reversed().forEach(MachineService::stop);
        }

        @Override
        void repair(TwoNodeQdeviceFixture machines, int id) {
            machines.parts(id).forEach(MachineService::start);
        }
    },
    STOPPED("is stopped") {
        @Override
        void strike(TwoNodeQdeviceFixture machines, int id) {
            machines.parts(id).forEach(MachineService::pause);
        }

        @Override
        void repair(TwoNodeQdeviceFixture machines, int id) {
            List<MachineService> parts = machines.parts(id);
            parts.forEach(MachineService::resume);
        }
    },
    CUT_OFF("is cut off") {
        @Override
        void strike(TwoNodeQdeviceFixture machines, int id) {
            machines.unplug(id);
        }

        @Override
        void repair(TwoNodeQdeviceFixture machines, int id) {
            machines.plug(id);
        }
    };

    private final String text;

    MachineFault(String text) {
        this.text = text;
    }

    abstract void strike(TwoNodeQdeviceFixture machines, int id);

    abstract void repair(TwoNodeQdeviceFixture machines, int id);

    @Override
    public String toString() {
        return text;
    }
}

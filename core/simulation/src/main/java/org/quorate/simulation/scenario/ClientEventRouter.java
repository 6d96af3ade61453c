package org.quorate.simulation.scenario;

import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogEvent;
import org.quorate.base.log.LogSubsystem;
import org.quorate.engine.CpgConfiguration;
import org.quorate.engine.NodeEvent;
import org.quorate.services.framework.ServiceId;
import org.quorate.simulation.SimulatedNode;
import org.quorate.simulation.SimulationObserver;
import org.quorate.simulation.device.QdeviceSimulation;
import org.quorate.simulation.files.FileSystemSimulation;
import org.quorate.totem.ConfigurationChange;
import org.quorate.totem.wire.MembJoin;

/**
 * Routes the events of a run. Events of a cpg client go only to its owner: the file systems, the QDevices or the other
 * observers. Events of a node go to all that need them.
 */
final class ClientEventRouter implements SimulationObserver {
    private final SimulationObserver others;
    private @Nullable FileSystemSimulation files;
    private SimulationObserver devices = SimulationObserver.NONE;

    ClientEventRouter(SimulationObserver others) {
        this.others = others;
    }

    /** Sets the file systems, if there are any, and the observer of the QDevices. */
    void show(@Nullable FileSystemSimulation all, SimulationObserver ofDevices) {
        devices = ofDevices;
        files = all;
    }

    @Override
    public boolean isLogEnabled(LogSubsystem subsystem, Level level) {
        return others.isLogEnabled(subsystem, level);
    }

    @Override
    public void onLog(SimulatedNode node, LogEvent event) {
        others.onLog(node, event);
    }

    @Override
    public void onStart(SimulatedNode node) {
        others.onStart(node);
        if (files != null) {
            files.onStart(node);
        }
    }

    @Override
    public void onExit(SimulatedNode node, int status, String where) {
        others.onExit(node, status, where);
        devices.onExit(node, status, where);
        if (files != null) {
            files.onExit(node, status, where);
        }
    }

    @Override
    public void onGone(SimulatedNode node) {
        others.onGone(node);
        devices.onGone(node);
        if (files != null) {
            files.onGone(node);
        }
    }

    @Override
    public void onEvent(SimulatedNode node, NodeEvent event) {
        others.onEvent(node, event);
        if (files != null) {
            files.onEvent(node, event);
        }
    }

    @Override
    public void onReady(SimulatedNode node) {
        others.onReady(node);
        devices.onReady(node);
    }

    @Override
    public void onServiceUnloading(SimulatedNode node, ServiceId service) {
        others.onServiceUnloading(node, service);
        devices.onServiceUnloading(node, service);
    }

    @Override
    public void onStateLost(SimulatedNode node) {
        others.onStateLost(node);
    }

    @Override
    public void onRingPacketSent(SimulatedNode node, byte[] packet, int offset, int length) {
        others.onRingPacketSent(node, packet, offset, length);
    }

    @Override
    public void onJoinReceived(SimulatedNode node, MembJoin join) {
        others.onJoinReceived(node, join);
    }

    @Override
    public void onRingPacketDelivered(SimulatedNode node, byte[] packet, int offset, int length) {
        others.onRingPacketDelivered(node, packet, offset, length);
    }

    @Override
    public void onRingConfiguration(SimulatedNode node, ConfigurationChange change) {
        others.onRingConfiguration(node, change);
        if (files != null) {
            files.onRingConfiguration(node, change);
        }
    }

    @Override
    public void onMessage(
            SimulatedNode node, long client, int senderNodeId, int pid, byte[] buffer, int offset, int length) {
        if (QdeviceSimulation.isClientOfDevice(client)) {
            devices.onMessage(node, client, senderNodeId, pid, buffer, offset, length);
        } else if (!FileSystemSimulation.isClientOfFiles(client)) {
            others.onMessage(node, client, senderNodeId, pid, buffer, offset, length);
        } else if (files != null) {
            files.onMessage(node, client, senderNodeId, pid, buffer, offset, length);
        }
    }

    @Override
    public void onConfiguration(SimulatedNode node, long client, CpgConfiguration change) {
        if (QdeviceSimulation.isClientOfDevice(client)) {
            devices.onConfiguration(node, client, change);
        } else if (!FileSystemSimulation.isClientOfFiles(client)) {
            others.onConfiguration(node, client, change);
        } else if (files != null) {
            files.onConfiguration(node, client, change);
        }
    }
}

package org.quorate.engine;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.Endian;
import org.quorate.services.ServiceEngines;
import org.quorate.totem.ConfigurationChange;
import org.quorate.totem.TotemGroup;
import org.quorate.totem.TotemListener;

/** Passes Totem's deliveries to the services, and membership changes to subscribers. */
final class TotemToServicesAdapter implements TotemListener {
    private final NodeOutputs outputs;
    private @Nullable ServiceEngines services;
    private @Nullable GracefulShutdown gracefulShutdown;
    private int[] left = {};

    TotemToServicesAdapter(NodeOutputs outputs) {
        this.outputs = outputs;
    }

    void connect(ServiceEngines allServices, GracefulShutdown orderlyStop) {
        services = allServices;
        gracefulShutdown = orderlyStop;
    }

    @Override
    public void onConfigurationChange(ConfigurationChange change) {
        switch (change.kind()) {
            case TRANSITIONAL -> left = change.left().clone();
            case REGULAR ->
                outputs.event(new NodeEvent.RingFormed(
                        change.ringId(), boxed(change.members()), boxed(change.joined()), boxed(left)));
        }
        if (services != null) {
            services.onConfigurationChange(change);
        }
    }

    @Override
    public void onMessage(TotemGroup group, int senderNodeId, Endian order, byte[] buffer, int offset, int length) {
        if (services != null) {
            services.onMessage(group, senderNodeId, order, buffer, offset, length);
        }
    }

    @Override
    public void onTokenSent() {
        if (services != null) {
            services.onTokenSent();
        }
        if (gracefulShutdown != null) {
            gracefulShutdown.onTokenSent();
        }
        outputs.roomAgain();
    }

    @Override
    public boolean wouldLoseMajority(int[] nodeIds) {
        return services != null && services.wouldLoseMajority(nodeIds);
    }

    private static List<Integer> boxed(int[] ids) {
        return Arrays.stream(ids).boxed().toList();
    }
}

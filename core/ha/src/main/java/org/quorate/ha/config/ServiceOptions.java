package org.quorate.ha.config;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.Keyword;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.ResourceOption;
import org.quorate.ha.ServiceIds;

/**
 * The properties of a resource that only Quorate has.
 *
 * @param after the services that must run on the same node before this one starts
 * @param checkIntervalSeconds the time between two checks
 * @param checkSeconds how long one check may take
 * @param checkFailures how many checks in a row must fail before the service is restarted
 * @param readySeconds how long after its start the service may take to pass its first check
 * @param failureSeconds how long a failure counts
 * @param agent the resource agent of an {@code ocf} resource as {@code PROVIDER:NAME}, or empty
 * @param networkInterface the interface of an {@code ip} resource, or empty for the one whose subnet has the address
 * @param disabledOn the absent nodes on which, by the operator's word, a unit does not start at boot
 */
public record ServiceOptions(
        OnIsolation onIsolation,
        List<String> after,
        @Nullable HealthCheck check,
        int checkIntervalSeconds,
        int checkSeconds,
        int checkFailures,
        int readySeconds,
        int failureSeconds,
        String agent,
        AgentTimeouts agentTimeouts,
        Map<String, String> parameters,
        String networkInterface,
        List<String> disabledOn) {
    public static final String ON_ISOLATION = ResourceOption.ON_ISOLATION.key();

    /** The limits that the operator has set for the actions of a resource agent. An empty one is taken from the agent's metadata. */
    public record AgentTimeouts(OptionalInt startSeconds, OptionalInt stopSeconds, OptionalInt monitorSeconds) {}

    /** Returns the options of a service that sets none. */
    public static ServiceOptions defaults(String sid) {
        return of(Section.of(ServiceIds.type(sid), ServiceIds.name(sid)));
    }

    /** Reads the options from a resource's section whose values have been checked. */
    static ServiceOptions of(Section section) {
        return new ServiceOptions(
                Keyword.find(OnIsolation.class, section.value(ResourceOption.ON_ISOLATION))
                        .orElseThrow(),
                PropertyValues.list(section.value(ResourceOption.AFTER)),
                section.get(ResourceOption.CHECK.key()).map(HealthCheck::parse).orElse(null),
                Integer.parseInt(section.value(ResourceOption.CHECK_INTERVAL)),
                Integer.parseInt(section.value(ResourceOption.CHECK_TIMEOUT)),
                Integer.parseInt(section.value(ResourceOption.CHECK_FAILURES)),
                readySeconds(section),
                Integer.parseInt(section.value(ResourceOption.FAILURE_TIMEOUT)),
                section.value(ResourceOption.AGENT),
                new AgentTimeouts(
                        given(section, ResourceOption.START_TIMEOUT),
                        given(section, ResourceOption.STOP_TIMEOUT),
                        given(section, ResourceOption.CHECK_TIMEOUT)),
                AgentParameters.parse(section.value(ResourceOption.PARAMS)),
                section.value(ResourceOption.INTERFACE),
                PropertyValues.list(section.value(ResourceOption.DISABLED_ON)));
    }

    /** The check of an address may test a prerequisite that has only just started, and then needs as long as that of any service. */
    private static int readySeconds(Section section) {
        ResourceOption ready = ResourceOption.READY_TIMEOUT;
        return Integer.parseInt(
                section.value(ResourceOption.AFTER).isEmpty()
                        ? section.value(ready)
                        : section.get(ready.key()).orElse(ready.usualDefault()));
    }

    private static OptionalInt given(Section section, ResourceOption option) {
        return section.get(option.key()).stream().mapToInt(Integer::parseInt).findFirst();
    }
}

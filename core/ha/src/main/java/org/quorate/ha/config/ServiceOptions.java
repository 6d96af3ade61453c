package org.quorate.ha.config;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.Keyword;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.ServiceIds;

/**
 * The properties of a resource that only Quorate has.
 *
 * @param after the services that must run on the same node before this one starts
 * @param checkSeconds how long one check may take
 * @param checkFailures how many checks in a row must fail before the service is restarted
 * @param readySeconds how long after its start the service may take to pass its first check
 * @param agent the resource agent of an {@code ocf} resource as {@code PROVIDER:NAME}, or empty
 * @param networkInterface the interface of an {@code ip} resource, or empty for the one whose subnet has the address
 */
public record ServiceOptions(
        OnIsolation onIsolation,
        List<String> after,
        @Nullable HealthCheck check,
        int checkSeconds,
        int checkFailures,
        int readySeconds,
        String agent,
        Map<String, String> parameters,
        String networkInterface) {
    public static final String ON_ISOLATION = "on-isolation";

    /** Returns the options of a service that sets none. */
    public static ServiceOptions defaults(String sid) {
        return of(ServiceIds.type(sid), Section.of("", ""));
    }

    /** Reads the options of a service of this type from a section whose values have been checked. */
    static ServiceOptions of(String type, Section section) {
        // A container mounts its file systems in a namespace of its own, where the guard cannot verify that they are
        // gone.
        OnIsolation usual = type.equals("ct") ? OnIsolation.RESET : OnIsolation.AUTO;
        return new ServiceOptions(
                section.get(ON_ISOLATION)
                        .flatMap(word -> Keyword.find(OnIsolation.class, word))
                        .orElse(usual),
                section.get("after").map(PropertyValues::list).orElse(List.of()),
                section.get("check").map(HealthCheck::parse).orElse(null),
                section.number("check-timeout", type.equals(ServiceIds.OCF_TYPE) ? 20 : 5),
                section.number("check-failures", type.equals(ServiceIds.OCF_TYPE) ? 1 : 3),
                section.number("ready-timeout", 60),
                section.get("agent").orElse(""),
                section.get("params").map(AgentParameters::parse).orElse(Map.of()),
                section.get("interface").orElse(""));
    }
}

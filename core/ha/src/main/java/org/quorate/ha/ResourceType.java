package org.quorate.ha;

import static org.quorate.ha.ResourceOption.AFTER;
import static org.quorate.ha.ResourceOption.AGENT;
import static org.quorate.ha.ResourceOption.AUTO_REBALANCE;
import static org.quorate.ha.ResourceOption.CHECK;
import static org.quorate.ha.ResourceOption.CHECK_FAILURES;
import static org.quorate.ha.ResourceOption.CHECK_INTERVAL;
import static org.quorate.ha.ResourceOption.CHECK_TIMEOUT;
import static org.quorate.ha.ResourceOption.COMMENT;
import static org.quorate.ha.ResourceOption.DISABLED_ON;
import static org.quorate.ha.ResourceOption.FAILBACK;
import static org.quorate.ha.ResourceOption.FAILURE_TIMEOUT;
import static org.quorate.ha.ResourceOption.GROUP;
import static org.quorate.ha.ResourceOption.INTERFACE;
import static org.quorate.ha.ResourceOption.MAX_RELOCATE;
import static org.quorate.ha.ResourceOption.MAX_RESTART;
import static org.quorate.ha.ResourceOption.ON_ISOLATION;
import static org.quorate.ha.ResourceOption.PARAMS;
import static org.quorate.ha.ResourceOption.READY_TIMEOUT;
import static org.quorate.ha.ResourceOption.START_TIMEOUT;
import static org.quorate.ha.ResourceOption.STATE;
import static org.quorate.ha.ResourceOption.STOP_TIMEOUT;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Declares the types of resources. A new type needs a constant here, and a driver. */
public enum ResourceType {
    CT(guest("ct")),
    VM(guest("vm").with(Trait.MIGRATES_LIVE)),
    UNIT(hostService(ServiceIds.UNIT_TYPE, ResourceNames::refuseUnit)
            .allows(DISABLED_ON)
            .with(Trait.PAUSABLE)),
    ADDRESS(hostService(ServiceIds.ADDRESS_TYPE, ResourceNames::refuseAddress)
            .allows(INTERFACE)
            .byDefault(CHECK_INTERVAL, "1")
            .byDefault(READY_TIMEOUT, "2")
            .with(Trait.BUILT_IN_CHECK, Trait.STATELESS)),
    OCF(hostService(ServiceIds.OCF_TYPE, ResourceNames::refuseOcfName)
            .requires(AGENT)
            .allows(PARAMS, START_TIMEOUT, STOP_TIMEOUT)
            .byDefault(CHECK_TIMEOUT, "20")
            .byDefault(CHECK_FAILURES, "1")
            .with(Trait.BUILT_IN_CHECK, Trait.EXCLUSIVE_CHECK));

    /** What the code outside the drivers needs to know about a type. */
    public enum Trait {
        /** It runs on the host itself. Unlike a guest, it has no file that ties it to one node. */
        HOST_SERVICE,
        /** It can move while it runs. */
        MIGRATES_LIVE,
        /** All of it is processes, which the guard can pause. */
        PAUSABLE,
        /** Its driver checks its health even without the property {@code check}. */
        BUILT_IN_CHECK,
        /** Its check must not overlap with its start or its stop. */
        EXCLUSIVE_CHECK,
        /** It has neither processes nor data, so the services that need it survive if it is taken away and put back. */
        STATELESS;

        /** Returns whether the service's type has this trait. An unknown type has none. */
        public boolean appliesTo(String sid) {
            ResourceType type = BY_WORD.get(ServiceIds.type(sid));
            return type != null && type.has(this);
        }
    }

    private static final Map<String, ResourceType> BY_WORD =
            Stream.of(values()).collect(Collectors.toUnmodifiableMap(ResourceType::word, type -> type));

    private final Declaration declared;
    private final List<String> requiredKeys;
    private final List<String> optionalKeys;

    ResourceType(Declaration declared) {
        this.declared = declared;
        requiredKeys = declared.keys(declared.required::contains);
        optionalKeys = declared.keys(option -> !declared.required.contains(option)
                && (option.isProxmox() || declared.traits.contains(Trait.HOST_SERVICE)));
    }

    private static Declaration guest(String word) {
        return new Declaration(word, ResourceNames::refuseGuest).allows(GROUP).with(Trait.PAUSABLE);
    }

    private static Declaration hostService(String word, Function<String, Optional<String>> refuseName) {
        return new Declaration(word, refuseName).allows(AFTER, FAILURE_TIMEOUT).with(Trait.HOST_SERVICE);
    }

    /** Returns the type that is spelled {@code word} before the colon of a service id. */
    public static Optional<ResourceType> find(String word) {
        return Optional.ofNullable(BY_WORD.get(word));
    }

    /** Returns the spellings of the selected types. */
    public static List<String> words(Predicate<ResourceType> selection) {
        return Stream.of(values()).filter(selection).map(ResourceType::word).toList();
    }

    public String word() {
        return declared.word;
    }

    public boolean has(Trait trait) {
        return declared.traits.contains(trait);
    }

    public boolean has(ResourceOption option) {
        return declared.options.contains(option);
    }

    /** Returns the value of a property that is not set, or an empty text if there is none. */
    public String defaultOf(ResourceOption option) {
        return declared.defaults.getOrDefault(option, option.usualDefault());
    }

    /** Returns why a resource of this type cannot have the name, or nothing if it can. */
    public Optional<String> refuseName(String name) {
        return declared.refuseName.apply(name);
    }

    public List<String> requiredKeys() {
        return requiredKeys;
    }

    /** Returns the other keys of the resource's own section. Proxmox would delete Quorate's keys from that of a guest. */
    public List<String> optionalKeys() {
        return optionalKeys;
    }

    /** Returns the keys that a guest has in quorate.cfg instead. */
    public static List<String> guestKeys() {
        return VM.declared.keys(option -> !option.isProxmox());
    }

    private static final class Declaration {
        final String word;
        final Function<String, Optional<String>> refuseName;
        final Set<ResourceOption> options = EnumSet.of(
                STATE,
                MAX_RESTART,
                MAX_RELOCATE,
                FAILBACK,
                AUTO_REBALANCE,
                COMMENT,
                ON_ISOLATION,
                CHECK,
                CHECK_INTERVAL,
                CHECK_TIMEOUT,
                CHECK_FAILURES,
                READY_TIMEOUT);
        final Set<ResourceOption> required = EnumSet.noneOf(ResourceOption.class);
        final Map<ResourceOption, String> defaults = new EnumMap<>(ResourceOption.class);
        final Set<Trait> traits = EnumSet.noneOf(Trait.class);

        Declaration(String word, Function<String, Optional<String>> refuseName) {
            this.word = word;
            this.refuseName = refuseName;
        }

        Declaration allows(ResourceOption... more) {
            options.addAll(List.of(more));
            return this;
        }

        Declaration requires(ResourceOption option) {
            required.add(option);
            return allows(option);
        }

        Declaration byDefault(ResourceOption option, String value) {
            defaults.put(option, value);
            return this;
        }

        Declaration with(Trait... more) {
            traits.addAll(List.of(more));
            return this;
        }

        List<String> keys(Predicate<ResourceOption> selection) {
            return options.stream()
                    .filter(selection)
                    .map(ResourceOption::key)
                    .sorted()
                    .toList();
        }
    }
}

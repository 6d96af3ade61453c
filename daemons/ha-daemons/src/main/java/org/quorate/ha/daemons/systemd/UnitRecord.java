package org.quorate.ha.daemons.systemd;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.host.systemd.Confinement;

/**
 * What the manager has found out about a managed unit on this node. The guard has no time to find it out itself.
 *
 * @param parts the units that are stopped and contained with it, in that order
 * @param daemons the parts that do all its work, or none if it does its work itself
 * @param firstStartMicros when it first started in this boot, by the monotonic clock, or 0 if that is not known
 */
public record UnitRecord(
        String unit, List<String> parts, List<String> daemons, Confinement confinement, long firstStartMicros) {
    /** Returns the record of a unit that has not been examined. */
    public static UnitRecord unexamined(String unit) {
        return new UnitRecord(
                unit, List.of(), List.of(), new Confinement(Confinement.Level.UNKNOWN, unit + " was not examined"), 0);
    }

    /** Returns the unit, followed by its parts. */
    public List<String> members() {
        return Stream.concat(Stream.of(unit), parts.stream()).toList();
    }

    /** Returns whether the unit is known to hand its work to another cgroup. */
    public boolean delegates() {
        return confinement.level().delegates();
    }

    /** Returns whether a member may be one that hands work over. A plain helper next to a container is not. */
    boolean mayDelegate(UnitStatus member) {
        return confinement.level() == Confinement.Level.UNSTOPPABLE || (delegates() && member.hasEndingCommand());
    }

    /** Returns the arguments of systemctl for a start. They name the daemons, of whose failure an umbrella would say nothing. */
    List<String> startCommand(String... options) {
        return Stream.of(List.of("start"), List.of(options), List.of("--", unit), daemons)
                .flatMap(List::stream)
                .toList();
    }

    UnitRecord startedAt(long micros) {
        return new UnitRecord(unit, parts, daemons, confinement, micros);
    }

    /** Returns this record together with what still holds for an instance that was started under a former definition. */
    UnitRecord including(UnitRecord former, Predicate<String> isFree) {
        // Neither a new daemon that has not been started nor one that was removed is a failure.
        List<String> remaining =
                former.daemons.stream().filter(daemons::contains).toList();
        return new UnitRecord(
                unit,
                Stream.concat(former.parts.stream().filter(isFree), parts.stream())
                        .distinct()
                        .toList(),
                remaining.isEmpty() ? daemons : remaining,
                confinement.including(former.confinement),
                firstStartMicros);
    }
}

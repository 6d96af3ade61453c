package org.quorate.diagnosis.preflight;

import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.base.IpAddress;
import org.quorate.base.PathNames;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.PreflightFacts;
import org.quorate.diagnosis.fact.PreflightFacts.Inventory;
import org.quorate.diagnosis.fact.PreflightFacts.Usage;

/** Compares what a running service has been seen to use with what a standby has, or gets from the start order. */
record UsageComparison(HaClusterState state, String homeName, Side home, Side standby) {
    /** What one node reports about the service and about itself. */
    record Side(PreflightFacts.Service service, Usage usage, Inventory has) {}

    static final String UNMOUNTED = " is not mounted, unlike on ";

    /** Returns clauses that say why the standby would not find the service's shared data. */
    Stream<String> dataProblems() {
        return home.usage.sharedData().stream()
                .filter(_ -> !standby.usage.provided().contains(Usage.ANY_STORAGE))
                .flatMap(directory -> storageProblem(directory).stream());
    }

    /** Returns clauses about what else the standby lacks. */
    Stream<String> problems() {
        return Stream.of(
                        home.has.ids().entrySet().stream()
                                .filter(each -> home.usage
                                        .ids()
                                        .contains(each.getKey().replaceFirst(" .*", " ") + each.getValue()))
                                .map(each -> accountProblem(each.getKey(), each.getValue())),
                        home.service.ports().stream().map(this::addressProblem),
                        home.service.ports().stream().map(this::privilegeProblem))
                .flatMap(results -> results.flatMap(Optional::stream));
    }

    private Optional<String> storageProblem(String directory) {
        String point = home.has.mounts().keySet().stream()
                .filter(each -> PathNames.isBelow(directory, each))
                .max(Comparator.comparingInt(String::length))
                .orElse(directory);
        if (Stream.concat(standby.has.mounts().keySet().stream(), standby.usage.provided().stream())
                .noneMatch(each -> PathNames.isBelow(directory, each))) {
            return Optional.of(point + UNMOUNTED + homeName);
        }
        String export = home.has.mounts().getOrDefault(point, "");
        String other = standby.has.mounts().getOrDefault(point, "");
        if (!export.isEmpty() && !other.isEmpty() && !export.equals(other)) {
            return Optional.of(point + " is the share " + other + ", but " + homeName + " has " + export + " there");
        }
        Predicate<String> leadsThere = name -> PathNames.isBelow(directory, name) || PathNames.isBelow(name, directory);
        return home.usage.names().stream()
                .filter(leadsThere)
                .findFirst()
                .filter(_ -> standby.usage.names().stream().noneMatch(leadsThere))
                .map(name -> "its configuration does not mention " + name + ", where it keeps its data on " + homeName);
    }

    private Optional<String> accountProblem(String account, String id) {
        String there = standby.has.ids().get(account);
        if (there == null) {
            return Optional.of("the " + account + " does not exist")
                    .filter(_ -> account.startsWith("user ")
                            && !standby.service.userIds().containsKey(account.substring("user ".length())));
        }
        // Debian numbers this group in the order of installation, and it guards only local files.
        return there.equals(id) || home.usage.sharedData().isEmpty() || account.equals("group ssl-cert")
                ? Optional.empty()
                : Optional.of(StandbyComparison.otherId(account, there, homeName, id));
    }

    private Optional<String> addressProblem(PreflightFacts.Port port) {
        String address = normalized(port.address());
        String setting = address.contains(":") ? Inventory.NONLOCAL_BIND_6 : Inventory.NONLOCAL_BIND_4;
        if (address.matches("|0\\.0\\.0\\.0|::|(127|22[4-9]|2[3-5]\\d)\\..*|ff\\w\\w:.*")
                || "1".equals(standby.has.settings().get(setting))
                || standby.has.addresses().contains(address)
                || standby.usage.provided().contains(address)
                || standby.usage.provided().contains(Usage.ANY_ADDRESS)
                || (isChosenByEachNode(port) && !isPinnedTo(address))) {
            return Optional.empty();
        }
        return Optional.of(PreflightFacts.Port.lacksAddress(port.address())
                + ("1".equals(home.has.settings().get(setting)) ? "; " + homeName + " has " + setting + " = 1" : ""));
    }

    /** A server that listens on its node's own address has a configuration for each node, or takes whatever addresses it finds. */
    private boolean isChosenByEachNode(PreflightFacts.Port port) {
        return home.service.ports().stream()
                .filter(each -> each.number() == port.number())
                .map(each -> normalized(each.address()))
                .anyMatch(address -> home.has.primaryAddresses().contains(address)
                        && state.service("ip:" + address).isEmpty());
    }

    /** A list of peers has the address too, but also the standby's own. */
    private boolean isPinnedTo(String address) {
        return standby.usage.names().contains(address)
                && standby.usage.names().stream().noneMatch(standby.has.primaryAddresses()::contains);
    }

    private Optional<String> privilegeProblem(PreflightFacts.Port port) {
        String here = home.has.settings().getOrDefault(Inventory.FIRST_PORT, "");
        String there = standby.has.settings().getOrDefault(Inventory.FIRST_PORT, "");
        return here.matches("\\d{1,5}")
                        && there.matches("\\d{1,5}")
                        && Integer.parseInt(here) <= port.number()
                        && port.number() < Integer.parseInt(there)
                        && !home.usage.ids().contains("user 0")
                ? Optional.of("its user may not listen on port " + port.number() + ", because " + Inventory.FIRST_PORT
                        + " is " + there + ", but " + here + " on " + homeName)
                : Optional.empty();
    }

    private static String normalized(String address) {
        return Objects.toString(IpAddress.parse(address), "");
    }
}

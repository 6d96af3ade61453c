package org.quorate.diagnosis.probe;

import java.util.List;
import java.util.Map;
import org.quorate.diagnosis.fact.NewerPackage;
import org.quorate.host.FollowedPackage;

/** Compares the installed packages with those that this release follows. */
public final class NewerPackageProbe {
    private NewerPackageProbe() {}

    /** @param installed the versions, by name */
    public static List<NewerPackage> among(Map<String, String> installed) {
        return FollowedPackage.ALL.stream()
                .filter(each -> each.isOlderThan(installed.getOrDefault(each.name(), "")))
                .map(each -> new NewerPackage(
                        each.name(), installed.getOrDefault(each.name(), ""), each.version(), each.watch()))
                .toList();
    }
}

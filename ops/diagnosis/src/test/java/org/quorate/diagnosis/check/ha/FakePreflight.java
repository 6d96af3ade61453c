package org.quorate.diagnosis.check.ha;

import java.util.List;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.PreflightFacts;
import org.quorate.diagnosis.preflight.Preflight;

/** Adds the facts of a preflight to {@link FakeHaCluster}. The service would go from pvhp3 to pvhp1. */
final class FakePreflight {
    static final String WEB = "systemd:web.service";
    static final String INSPECTION = "/preflight/services/0/";

    private FakePreflight() {}

    static FakeClusterFacts ready() {
        return withServices(List.of(WEB));
    }

    static FakeClusterFacts withServices(List<String> sids) {
        return FakeHaCluster.leased()
                .all(
                        FakeHaCluster.STATE + "services",
                        sids.stream()
                                .map(sid -> new HaClusterState.Service(sid, "pvhp3", "started", "started", true, ""))
                                .toList())
                .all(
                        "/preflight",
                        new PreflightFacts(
                                sids.stream()
                                        .map(sid -> new PreflightFacts.Placement(
                                                sid, "pvhp3", "pvhp1", List.of("pvhp1", "pvhp2"), List.of()))
                                        .toList(),
                                sids.stream()
                                        .map(PreflightFacts.Service::withoutNeeds)
                                        .toList(),
                                List.of()));
    }

    static Preflight forecast(FakeClusterFacts cluster) {
        return Preflight.of(cluster.facts()).orElseThrow();
    }
}

package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.FakeClusterFacts.NOW;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaFacts;
import org.quorate.diagnosis.fact.HaGuardFacts;
import org.quorate.diagnosis.fact.HaLeaseFacts;
import org.quorate.diagnosis.fact.HaLocalFacts;
import org.quorate.diagnosis.fact.HaServiceDetails;
import org.quorate.diagnosis.fact.SystemdUnitFacts;

/** Builds the facts of three healthy nodes. pvhp1 is the master, and {@code systemd:web.service} runs on pvhp3. */
public final class FakeHaCluster {
    static final String WEB = "systemd:web.service";
    static final String STATE = "/ha/state/";
    static final String SERVICE = STATE + "services/0/";
    static final String PVHP3 = STATE + "nodes/2/";

    private FakeHaCluster() {}

    public static FakeClusterFacts healthy() {
        List<HaClusterState.Node> nodes = Stream.of(1, 2, 3)
                .map(id -> new HaClusterState.Node(
                        "pvhp" + id, "online", "active", NOW - 9000, true, id == 3, false, id / 3, id / 3, ""))
                .toList();
        HaClusterState state = new HaClusterState(
                NOW - 86_400_000,
                "pvhp1",
                NOW - 9000,
                true,
                "",
                "",
                nodes,
                Map.of("started", 1),
                1,
                List.of(new HaClusterState.Service("systemd:web.service", "pvhp3", "started", "started", true, "")),
                List.of());
        return new FakeClusterFacts(3)
                .all("/ha", new HaFacts(state, "", List.of()))
                .all("/units", units("active"));
    }

    /** Returns the same cluster on physical machines with leases. */
    public static FakeClusterFacts leased() {
        FakeClusterFacts cluster = healthy().all(STATE + "leases", new HaLeaseFacts(20, 5413, false, true, false));
        for (int index = 0; index < 3; index++) {
            cluster.all(
                    STATE + "nodes/" + index + "/guard",
                    new HaGuardFacts(index == 2, "none", true, false, false, false, List.of(), Map.of()));
        }
        return cluster;
    }

    /** Sets one member in the reports of all guards. */
    static FakeClusterFacts allGuards(FakeClusterFacts cluster, String member, Object value) {
        for (int index = 0; index < 3; index++) {
            cluster.all(STATE + "nodes/" + index + "/guard/" + member, value);
        }
        return cluster;
    }

    /** Asserts that the doctor has neither a finding nor a note. */
    static void assertSilent(FakeClusterFacts cluster) {
        assertThat(cluster.report().findings()).isEmpty();
        assertThat(cluster.report().notes()).isEmpty();
        assertThat(cluster.report().unknown()).noneMatch(line -> line.contains("has failed"));
    }

    /** Returns the units of a node whose HA unit is in this state. */
    static List<SystemdUnitFacts> units(String ofHa) {
        return Stream.of(SystemdUnitFacts.FILES, SystemdUnitFacts.ENGINE, SystemdUnitFacts.API, SystemdUnitFacts.HA)
                .map(name -> new SystemdUnitFacts(
                        name,
                        name.equals(SystemdUnitFacts.HA) ? ofHa : "active",
                        86_400_000,
                        "success",
                        0,
                        true,
                        false,
                        false,
                        ""))
                .toList();
    }

    /** Returns the healthy cluster with the facts of this release, and with these services on pvhp3. */
    static FakeClusterFacts with(HaClusterState.Service... services) {
        return healthy()
                .all(STATE + "services", List.of(services))
                .all(STATE + "states", Map.of("started", services.length))
                .all("/ha/local", HaLocalFacts.NONE)
                .set(1, "/ha/events", List.of(event("became-master", 86_400_000, "", "")));
    }

    static HaClusterState.Service service(String sid, boolean running, String... after) {
        return new HaClusterState.Service(
                sid,
                "pvhp3",
                "started",
                "started",
                running,
                "",
                new HaServiceDetails(List.of(after), "", "", 60, 1, List.of(), List.of(), false, List.of(), "", ""));
    }

    /** Lets the first service, which must be {@link #WEB}, have failed on pvhp3 five seconds ago. */
    static FakeClusterFacts failed(FakeClusterFacts cluster, String reason, String journal) {
        return cluster.all(
                        SERVICE + "details/failures",
                        List.of(new HaServiceDetails.Failure("pvhp3", 2, reason, true, false)))
                .set(3, "/ha/events", List.of(event(HaFacts.Event.SERVICE_GIVEN_UP, 5000, WEB, reason)))
                .set(
                        3,
                        "/ha/local/instances",
                        List.of(new HaLocalFacts.Instance(
                                WEB, "web.service", "failed", 6000, List.of(journal), 6000, List.of())));
    }

    static HaFacts.Event event(String kind, long ageMs, String sid, String text) {
        return new HaFacts.Event(NOW - ageMs, kind, "warning", text, sid, "pvhp3");
    }
}

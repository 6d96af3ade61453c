package org.quorate.diagnosis.check;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.quorate.diagnosis.fact.IdentityFacts;
import org.quorate.diagnosis.fact.MountFacts;
import org.quorate.diagnosis.fact.ReplicationFacts;
import org.quorate.diagnosis.fact.TrustFacts;

/** Adds the details about identities and mounts to the facts of a healthy cluster. */
public final class FakeMounts {
    public static final long YESTERDAY = FakeClusterFacts.NOW - 86_400_000;
    public static final long MINUTE_AGO = FakeClusterFacts.NOW - 60_000;

    private FakeMounts() {}

    /** Returns a healthy cluster of three nodes. */
    public static FakeClusterFacts cluster() {
        FakeClusterFacts cluster = new FakeClusterFacts(3);
        for (long id = 1; id <= 3; id++) {
            String name = "pvhp" + id;
            cluster.set(
                            id,
                            "/identity",
                            new IdentityFacts(
                                    name + ".example.org",
                                    List.of("10.77.0." + id),
                                    "10.77.0." + id + ' ' + name,
                                    "m" + id,
                                    "",
                                    "ssh-ed25519 AAAA" + id,
                                    true,
                                    0,
                                    List.of(),
                                    List.of()))
                    .set(
                            id,
                            "/tree/view",
                            new MountFacts(
                                    name,
                                    false,
                                    0,
                                    YESTERDAY,
                                    "",
                                    null,
                                    new MountFacts.Usage(40_000, 128 << 20, 50, 262_144),
                                    Map.of(),
                                    Map.of(),
                                    "",
                                    List.of()))
                    .set(
                            id,
                            "/tree/replication",
                            new ReplicationFacts(
                                    ReplicationFacts.SYNCED,
                                    70,
                                    "abc",
                                    60_000,
                                    0,
                                    "",
                                    List.of(),
                                    false,
                                    0,
                                    "",
                                    List.of(),
                                    List.of()))
                    .set(
                            id,
                            "/tree/trust",
                            new TrustFacts(List.of(certificate(TrustFacts.CA), certificate(TrustFacts.NODE))));
        }
        return cluster;
    }

    private static TrustFacts.Certificate certificate(String file) {
        return new TrustFacts.Certificate(
                file,
                "",
                null,
                YESTERDAY,
                FakeClusterFacts.NOW + Duration.ofDays(300).toMillis(),
                true);
    }

    /** Returns a cluster in whose /etc/pve/corosync.conf a key was set a minute ago. */
    public static FakeClusterFacts edited(String key, String value) {
        return cluster().all("/tree/settings/values/" + key, value).all("/tree/view/conf_changed_ms", MINUTE_AGO);
    }

    /** Returns a cluster in which one file of node 1 has a fault. */
    public static FakeClusterFacts withFault(IdentityFacts.Kind kind, String path) {
        return cluster()
                .set(1, "/identity/faults", List.of(new IdentityFacts.FileFault(kind, path, "seen at " + path)));
    }
}

package org.quorate.ha.config;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.StatusVersion;
import org.quorate.ha.fake.FakeCluster;
import org.quorate.ha.status.FenceDeviceState;
import org.quorate.ha.status.FenceWait;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.GuardState;
import org.quorate.ha.status.LeaseReport;
import org.quorate.ha.status.LrmStatusJson;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ManagerStatusJson;
import org.quorate.ha.status.NodeObservation;
import org.quorate.ha.status.OffConfirmationsJson;
import org.quorate.ha.status.RunState;
import org.quorate.ha.store.ConfigurationReader;
import org.quorate.ha.store.Members;
import org.quorate.ha.store.PveStore;

/**
 * Every release must read the HA files of 994c7edf (version 1), of 0f16953c (version 2), of the first release that numbers
 * manager_status (version 3), of 1.0.0 (version 4), with private secrets (version 5), and with failed moves (version 6).
 * Never regenerate them; add a folder for a new version instead.
 */
final class StoredHaFilesTest {
    private static final Path VERSION_1 = Path.of("src/test/resources/version-1");

    private static final Path VERSION_2 = Path.of("src/test/resources/version-2");

    private static final Path VERSION_3 = Path.of("src/test/resources/version-3");

    private static final Path VERSION_4 = Path.of("src/test/resources/version-4");

    private static final Path VERSION_5 = Path.of("src/test/resources/version-5");

    private static final Path VERSION_6 = Path.of("src/test/resources/version-6");

    private final FakeCluster cluster = FakeCluster.safe(3);

    private String install(String file) throws IOException {
        return install(VERSION_1, file);
    }

    private String install(Path version, String file) throws IOException {
        String text = Files.readString(version.resolve(file));
        cluster.write(file, text);
        return text;
    }

    @Test
    void theMastersStatusIsReadWhole() throws IOException {
        String text = install(PveStore.MANAGER_STATUS);
        ManagerStatus status = cluster.store().readManagerStatus();

        assertThat(status.services.values())
                .extracting(entry -> entry.runState)
                .containsExactly(RunState.PROBING, RunState.LRM, RunState.LRM, RunState.STOPPED, RunState.UNKNOWN);
        assertThat(requireNonNull(status.fencing).waiting()).isEqualTo(Map.of("n3", FenceWait.UNGUARDED));
        assertThat(ManagerStatusJson.format(status)).isEqualTo(text);
    }

    @Test
    void thePromisesOfTheLrmsKeepTheirMeaning() throws IOException {
        for (String node : new String[] {"n1", "n2"}) {
            String text = install(PveStore.lrmStatusPath(node));
            assertThat(LrmStatusJson.format(cluster.store().readLrmStatus(node)))
                    .isEqualTo(text);
        }

        assertThat(guardOf("n1").state()).isEqualTo(GuardState.ARMED);
        assertThat(guardOf("n2").state()).isEqualTo(GuardState.RELEASED);
        assertThat(guardOf("n2").running()).containsExactly("systemd:web.service");
    }

    @Test
    void leasesAndTokensAreReadWhole() throws IOException {
        String master = install(VERSION_2, PveStore.MANAGER_STATUS);
        String lrm = install(VERSION_2, PveStore.lrmStatusPath("n1"));

        assertThat(cluster.store().readManagerStatus().isMasterReplaceable()).isTrue();
        assertThat(guardOf("n1").state()).isEqualTo(GuardState.LEASED);
        assertThat(ManagerStatusJson.format(cluster.store().readManagerStatus()))
                .isEqualTo(master);
        assertThat(LrmStatusJson.format(cluster.store().readLrmStatus("n1"))).isEqualTo(lrm);
    }

    @Test
    void optionsAndFenceDevicesAreReadWhole() throws IOException {
        for (SectionFormat format : List.of(SectionFormat.UNITS, SectionFormat.OPTIONS, SectionFormat.FENCE_DEVICES)) {
            String text = install(VERSION_2, format.path());
            assertThat(cluster.store().read(format).text()).isEqualTo(text);
        }

        assertThat(cluster.store().readOptions()).isEqualTo(new ClusterOptions(true, 30, 5413, true, 0));
        assertThat(cluster.store().readResources().order().depth("systemd:app1.service"))
                .isEqualTo(2);
        assertThat(requireNonNull(cluster.store().readFenceTopologies().get("n2"))
                        .devices()
                        .getFirst()
                        .parameters())
                .containsEntry("password", "a word");
    }

    @Test
    void aRebuildIsReadWhole() throws IOException {
        String text = install(VERSION_3, PveStore.MANAGER_STATUS);
        ManagerStatus status = cluster.store().readManagerStatus();

        assertThat(status.version).isEqualTo(new StatusVersion(1_700_000_229, 0));
        assertThat(status.isRebuilding).isTrue();
        assertThat(status.fenceDevices.ofNode("node3")).containsEntry("node3", FenceDeviceState.TESTED);
        assertThat(ManagerStatusJson.format(status)).isEqualTo(text);
    }

    @Test
    void anObservationAndAnExtensionAreReadWhole() throws IOException {
        String text = install(VERSION_3, PveStore.lrmStatusPath("node1"));
        NodeObservation observation = requireNonNull(guardOf("node1").observation());
        LeaseReport lease = requireNonNull(guardOf("node1").lease());

        assertThat(observation.newest()).isEqualTo(new StatusVersion(1_700_000_229, 0));
        assertThat(observation.expired()).containsEntry(3, 197_238L);
        assertThat(observation.inventoryTerm()).isEqualTo(1_700_000_229);
        assertThat(observation.inventory()).containsExactly("systemd:web.service", "vm:100");
        assertThat(lease.nodeId()).isOne();
        assertThat(lease.votes()).isEqualTo("1=1,2=1,3=1");
        assertThat(lease.extensionMillis()).isEqualTo(94_499);
        assertThat(LrmStatusJson.format(cluster.store().readLrmStatus("node1"))).isEqualTo(text);
    }

    @Test
    void theObserversOfAConfirmationAreReadWhole() throws IOException {
        String text = install(VERSION_3, PveStore.CONFIRMATIONS);

        assertThat(requireNonNull(cluster.store().readConfirmations().get("node3"))
                        .observers())
                .isEqualTo(Map.of("node1", "node1-1", "node2", "node2-1"));
        assertThat(OffConfirmationsJson.format(cluster.store().readConfirmations()))
                .isEqualTo(text);
    }

    @Test
    void secretsInTheClearKeepTheirMeaningAndBecomePrivateWithTheLastUpgrade() throws IOException {
        String file = SectionFormat.UNITS.path();
        String copy = ConfigurationReader.lastGoodPath(file);
        String _ = install(VERSION_4, file);
        for (String path : List.of(copy, "ha/last-good/term", PveStore.MANAGER_STATUS)) {
            install(VERSION_4, path);
        }
        cluster.write(Members.FILE, """
                {"nodename": "pvhp1", "nodelist": {"pvhp1": {"online": 1}, "pvhp2": {"online": 1}, "pvhp3": {"online": 0}}}""");
        for (String node : List.of("pvhp1", "pvhp2", "pvhp3")) {
            String _ = install(VERSION_4, PveStore.lrmStatusPath(node));
        }
        PveStore store = cluster.store();
        Map<String, Resource> resources = store.readResources().bySid();
        assertThat(requireNonNull(resources.get("ocf:login")).options().parameters())
                .isEqualTo(Map.of("word", "Tr0ub4dor"));

        store.concealSecrets();

        assertThat(cluster.read(file))
                .isEqualTo(cluster.read(copy))
                .get()
                .asString()
                .contains("\tcheck private:", "\tparams private:")
                .doesNotContain("Tr0ub4dor");
        assertThat(cluster.store().readResources().bySid()).isEqualTo(resources);
    }

    @Test
    void theFilesFromBeforeFailedMovesAndChecksOfGuestsAreReadWhole() throws IOException {
        for (SectionFormat format : List.of(SectionFormat.RESOURCES, SectionFormat.OPTIONS, SectionFormat.UNITS)) {
            install(VERSION_5, format.path());
        }
        install(VERSION_5, "priv/ha-secrets/1800001120000");
        String status = install(VERSION_5, PveStore.MANAGER_STATUS);
        String report = install(VERSION_5, PveStore.lrmStatusPath("n2"));
        Map<String, Resource> resources = cluster.store().readResources().bySid();

        ServiceOptions guest = requireNonNull(resources.get("vm:100")).options();
        assertThat(guest.onIsolation()).isEqualTo(OnIsolation.KILL);
        assertThat(guest.check()).isNull();
        assertThat(requireNonNull(resources.get("systemd:app.service"))
                        .options()
                        .check())
                .isEqualTo(new HealthCheck.Command("login Tr0ub4dor"));
        assertThat(ManagerStatusJson.format(cluster.status())).isEqualTo(status);
        assertThat(LrmStatusJson.format(cluster.store().readLrmStatus("n2"))).isEqualTo(report);
    }

    @Test
    void aFailedMoveIsReadWholeAndNoFenceAgentIsTakenToRun() throws IOException {
        String text = install(VERSION_6, PveStore.MANAGER_STATUS);
        ManagerStatus status = cluster.status();

        assertThat(requireNonNull(status.services.get("vm:100")).failedMove).isNotNull();
        assertThat(status.switchingOff).isEmpty();
        assertThat(ManagerStatusJson.format(status)).isEqualTo(text);
    }

    private GuardReport guardOf(String node) {
        return requireNonNull(cluster.store().readLrmStatus(node).guard());
    }

    @Test
    void unitsAndConfirmationsAreReadWhole() throws IOException {
        install(SectionFormat.UNITS.path());
        String text = install(PveStore.CONFIRMATIONS);

        assertThat(cluster.store().readResources().bySid())
                .containsOnlyKeys("systemd:new.service", "systemd:web.service");
        assertThat(cluster.store().readConfirmations()).containsOnlyKeys("n3");
        assertThat(OffConfirmationsJson.format(cluster.store().readConfirmations()))
                .isEqualTo(text);
    }
}

package org.quorate.cli.ha;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.host.systemd.Confinement;
import org.quorate.host.systemd.UnitReport;

/** Tests what {@code add} and {@code set} make of the nodes' reports on a unit. */
class HaUnitExaminationTest {
    private static final String ADD = "add systemd:app.service";
    private static final String UNITS = "ha/quorate-resources.cfg";

    private final HaFixture cluster;

    HaUnitExaminationTest(@TempDir Path mount) throws IOException {
        cluster = new HaFixture(mount);
        cluster.runWebAndDatabase();
    }

    @Test
    void aUnitWithDataOnALocalDiskIsRefused() throws IOException {
        Confinement confined = new Confinement(Confinement.Level.CONFINED, "it is");
        cluster.units = (node, _) -> Optional.of(new UnitReport(
                true,
                false,
                false,
                confined,
                List.of(),
                Map.of(),
                List.of(),
                List.of(),
                node.equals("node2") ? List.of("/var/lib/app") : List.of()));

        assertThat(cluster.refusal(ADD)).containsOnlyOnce("keeps data in /var/lib/app, on a local disk of node2");
        assertThat(cluster.read(UNITS)).doesNotContain("app.service");
    }

    @Test
    void aForcedPauseComesWithItsLimit() {
        cluster.units = (_, _) -> report(Confinement.Level.CONFINED, Map.of());

        assertThat(cluster.run(ADD + " --on-isolation freeze").err()).contains("or kill if its stop would act");
    }

    @Test
    void dependentUnitsAreNamedOnce() {
        cluster.units = (_, _) -> Optional.of(new UnitReport(
                true,
                false,
                false,
                new Confinement(Confinement.Level.CONFINED, "it is"),
                List.of(),
                Map.of(),
                List.of("job.service"),
                List.of(),
                List.of()));

        String notes = cluster.run(ADD).err();
        assertThat(notes).contains("are contained with it: job.service.");
    }

    @Test
    void theLeastConfinedNodeDecides() throws IOException {
        cluster.units = (node, _) ->
                report(node.equals("node3") ? Confinement.Level.DELEGATED : Confinement.Level.CONFINED, Map.of());

        assertThat(cluster.refusal(ADD + " --on-isolation kill")).contains("use reset");
        assertThat(cluster.run(ADD).err()).contains("Containment: reset, because it is DELEGATED on node3.");
        assertThat(cluster.read(UNITS)).contains("on-isolation reset");
        assertThat(cluster.refusal("set systemd:app.service --on-isolation kill"))
                .contains("use reset");
    }

    @Test
    void aHazardIsRefusedAlsoWhenAnIgnoredUnitComesBack() {
        cluster.units = (_, _) -> report(Confinement.Level.UNSTOPPABLE, Map.of(), "nothing stops it");

        assertThat(cluster.refusal(ADD)).contains("on node1, nothing stops it");
        cluster.output(ADD + " --state ignored");
        assertThat(cluster.refusal("set systemd:app.service --state started")).contains("nothing stops it");
    }

    @Test
    void aSharedPartNeedsAStartOrder() {
        cluster.units = (_, _) -> report(Confinement.Level.CONFINED, Map.of("data.mount", "web.service"));

        assertThat(cluster.refusal(ADD)).contains("data.mount", "--after systemd:web.service");
        cluster.output(ADD + " --after systemd:web.service");
    }

    @Test
    void anEnabledUnitNeedsAWordOnEachAbsentNode() throws IOException {
        cluster.units = (_, _) -> report(Confinement.Level.CONFINED, Map.of());
        cluster.setMembers(true, false);

        assertThat(cluster.refusal(ADD)).contains("--disabled-on node3");
        cluster.output(ADD + " --disabled-on node3");
    }

    @Test
    void aNodeThatIsOffOnPurposeNeedsNoWordIfItsOwnListLacksTheUnit() throws IOException {
        cluster.units = (_, _) -> report(Confinement.Level.CONFINED, Map.of());
        cluster.setMembers(true, false);
        cluster.write("priv/off-nodes/node3", "absent\n");
        assertThat(cluster.refusal(ADD)).as("without a list").contains("--disabled-on node3");
        cluster.write("priv/boot-units/node3", "ssh.service\n");
        assertThat(cluster.refusal(ADD)).as("without Quorate").contains("--disabled-on node3");
        cluster.write("priv/proving-nodes/node3", "");
        assertThat(cluster.refusal("add systemd:ssh.service")).contains("--disabled-on node3");

        assertThat(cluster.run(ADD).err()).doesNotContain("absent").contains("'node3' is off", "when it last reported");
        assertThat(cluster.read(UNITS)).contains("app.service\n\tdisabled-on node3");
    }

    @Test
    void aNodeThatIsOffOnPurposeNeedsTheWordIfItStartsAPartOfTheUnit() throws IOException {
        Confinement confined = new Confinement(Confinement.Level.CONFINED, "it is confined");
        cluster.units = (_, _) -> Optional.of(new UnitReport(
                true, true, false, confined, List.of("app@main.service"), Map.of(), List.of(), List.of(), List.of()));
        cluster.setMembers(true, false);
        cluster.write("priv/off-nodes/node3", "absent\n");
        cluster.write("priv/proving-nodes/node3", "");
        cluster.write("priv/boot-units/node3", "app@main.service\n");
        assertThat(cluster.refusal(ADD)).contains("--disabled-on node3");
        cluster.write("priv/boot-units/node3", "app@other.service\n");
        cluster.output(ADD);
    }

    @Test
    void aNodeThatDoesNotAnswerIsNamed() throws IOException {
        cluster.units = (_, _) -> {
            throw new IOException("connection refused");
        };

        assertThat(cluster.run(ADD).err()).contains("could not be examined on node2", "connection refused");
        assertThat(cluster.read(UNITS)).contains("app.service");
    }

    private static Optional<UnitReport> report(
            Confinement.Level level, Map<String, String> sharedParts, String... hazards) {
        return Optional.of(new UnitReport(
                true,
                true,
                false,
                new Confinement(level, "it is " + level),
                List.of(),
                sharedParts,
                List.of(),
                List.of(hazards),
                List.of()));
    }
}

package org.quorate.ha.store;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ha.HaException;
import org.quorate.ha.config.HealthCheck;
import org.quorate.ha.config.RequestedState;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.ResourceSecrets;
import org.quorate.ha.config.Section;
import org.quorate.ha.config.SectionFile;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.fake.FakeCluster;
import org.quorate.ha.spi.HaClock;

class SecretFilesTest {
    private static final String FILE = SectionFormat.UNITS.path();
    private static final String COPY = ConfigurationReader.lastGoodPath(FILE);
    private static final String DB = "ocf:db";
    private static final String PLAIN =
            "# ours\nocf: db\n\tagent test:Db\n\tcheck exec:login hunter2\n\tparams word=hunter2\n\n";

    private final FakeCluster cluster = FakeCluster.safe(3);

    SecretFilesTest() {
        cluster.write(Members.FILE, """
                {"nodename": "n1", "nodelist": {"n1": {"online": 1}, "n2": {"online": 1}, "n3": {"online": 1}, "n4": {}}}""");
        cluster.write(FILE, PLAIN);
    }

    private String text(String path) {
        return cluster.read(path).orElse("");
    }

    private String publicText() {
        return text(FILE) + text(COPY);
    }

    private List<String> secretPaths() {
        return ResourceSecrets.references(text(FILE)).stream()
                .map(ResourceSecrets::pathOf)
                .toList();
    }

    private Resource db() {
        return requireNonNull(cluster.store().readResources().bySid().get(DB));
    }

    private void change(UnaryOperator<Section> edit) {
        PveStore store = cluster.store();
        SectionFile file = store.read(SectionFormat.UNITS);
        store.write(file.with(edit.apply(file.get(DB).orElseThrow())));
    }

    private void conceal() {
        PveStore store = cluster.store();
        SectionFile _ = store.read(SectionFormat.UNITS);
        store.concealSecrets();
    }

    private int starts() {
        return cluster.node("n1").starts + cluster.node("n2").starts + cluster.node("n3").starts;
    }

    @Test
    void secretsInTheClearBecomePrivateWithoutARestart() {
        Resource defined = db();
        cluster.afterWrite = () -> assertThat(db()).isEqualTo(defined);
        cluster.run(60);

        assertThat(publicText()).contains("# ours").doesNotContain("hunter2");
        assertThat(secretPaths()).map(this::text).containsExactly("exec:login hunter2\n", "word=hunter2\n");
        assertThat(cluster.runningOn(DB)).hasSize(1);
        assertThat(starts()).isOne();
    }

    @Test
    void aCommandNeverWritesASecretInTheClearAndDeletesTheOldOne() {
        cluster.run(30);
        List<String> former = secretPaths();
        List<Map<String, String>> seen = new ArrayList<>();
        cluster.afterWrite = () -> {
            assertThat(publicText()).doesNotContain("word=", "hunter2");
            seen.add(db().options().parameters());
        };
        change(section -> section.with("params", "word=other"));

        assertThat(seen).startsWith(Map.of("word", "hunter2")).endsWith(Map.of("word", "other"));
        assertThat(former).map(this::text).containsExactly("exec:login hunter2\n", "");

        cluster.afterWrite = () -> {};
        List<String> last = secretPaths();
        PveStore store = cluster.store();
        store.write(store.read(SectionFormat.UNITS).without(DB));
        assertThat(last).hasSize(2).map(this::text).containsOnly("");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void aMoveThatFailsAfterAnyWriteLosesNothingAndIsFinishedLater(int writes) {
        Resource defined = db();
        cluster.write(COPY, PLAIN);
        int last = cluster.writes + writes;
        cluster.afterWrite = () -> HaException.require(cluster.writes != last, "the power has failed");
        assertThatThrownBy(() -> conceal()).hasMessage("the power has failed");
        assertThat(db()).isEqualTo(defined);

        conceal();
        assertThat(db()).isEqualTo(defined);
        assertThat(publicText()).doesNotContain("hunter2");
    }

    @Test
    void anEditDuringTheMoveIsKept() {
        String edited = PLAIN + "ip: 192.0.2.1\n";
        cluster.afterWrite = () -> {
            cluster.afterWrite = () -> {};
            cluster.write(FILE, edited);
        };
        assertThatThrownBy(() -> conceal()).hasMessageContaining("just been changed");
        assertThat(text(FILE)).isEqualTo(edited);
    }

    @Test
    void aFileThatIsDeployedAgainGetsTheSameReferences() {
        cluster.run(30);
        String concealed = text(FILE);
        cluster.write(FILE, PLAIN);
        cluster.run(30);
        assertThat(text(FILE)).isEqualTo(concealed).doesNotContain("hunter2");
    }

    @Test
    void aSectionThatIsCutOutAndPastedBackStillHasItsSecrets() {
        Resource defined = db();
        cluster.run(30);
        String concealed = text(FILE);
        cluster.write(FILE, "ip: 192.0.2.1\n");
        cluster.run(30);
        cluster.request("ip:192.0.2.1", RequestedState.STOPPED);
        cluster.write(FILE, concealed);
        assertThat(db()).isEqualTo(defined);
    }

    @Test
    void aDamagedSectionKeepsItsSecretsPrivateAndInEffect() {
        Resource defined = db();
        cluster.run(30);
        cluster.write(FILE, "ocf: db\n\tagnet test:Db\n");
        cluster.run(30);
        assertThat(db()).isEqualTo(defined);
        assertThat(publicText()).doesNotContain("hunter2");
    }

    @Test
    void aResourceNeverStartsWithoutItsSecret() {
        conceal();
        cluster.write(secretPaths().getLast(), "");
        cluster.run(60);
        assertThat(db().isDefined()).isFalse();
        assertThat(starts()).isZero();
        assertThat(cluster.log).anyMatch(line -> line.contains(secretPaths().getLast() + " does not supply it"));
    }

    @Test
    void aDamagedStatusNeitherBlocksAStopNorRevealsAnything() {
        conceal();
        cluster.write(PveStore.lrmStatusPath("n4"), "{");
        cluster.request(DB, RequestedState.STOPPED);
        assertThat(text(FILE)).contains("state stopped").doesNotContain("hunter2");
    }

    @Test
    void theDigestSaysNothingAboutASecret() {
        conceal();
        assertThat(cluster.store().read(SectionFormat.UNITS).digest())
                .isEqualTo(SectionFormat.UNITS.parse(text(FILE), _ -> {}).digest());
    }

    /** On this clock, each write takes 100 ms. */
    private final class SlowDiskClock implements HaClock {
        private long sleptMillis;

        @Override
        public long monotonicMillis() {
            return 100L * cluster.writes + sleptMillis;
        }

        @Override
        public long epochSeconds() {
            return cluster.node("n1").epochSeconds();
        }

        @Override
        public void sleep(long millis) {
            sleptMillis += millis;
        }
    }

    private PveStore storeWithManySecrets(HaClock clock) {
        cluster.write(
                FILE,
                IntStream.range(0, 200)
                        .mapToObj("ocf: db%1$d\n\tagent test:Db\n\tparams word=hunter%1$d\n\n"::formatted)
                        .collect(Collectors.joining()));
        return new PveStore(cluster.node("n1"), Map::of, clock, cluster.log::add);
    }

    @Test
    void manySecretsMoveInShortRounds() {
        HaClock clock = new SlowDiskClock();
        PveStore store = storeWithManySecrets(clock);
        List<Section> defined = store.read(SectionFormat.UNITS).sections();
        for (int round = 0; round < 25; round++) {
            long start = clock.monotonicMillis();
            store.concealSecrets();
            assertThat(clock.monotonicMillis() - start).isLessThan(3000);
            assertThat(store.read(SectionFormat.UNITS).sections()).isEqualTo(defined);
        }
        assertThat(publicText()).doesNotContain("hunter");
    }

    @Test
    void aNewSecretIsPrivateAtOnceWhileOthersWaitForTheirMove() {
        PveStore store = storeWithManySecrets(new SlowDiskClock());
        SectionFile file = store.read(SectionFormat.UNITS);
        store.write(file.with(file.sections().getLast().with("params", "word=fresh")));
        assertThat(publicText()).contains("hunter").doesNotContain("fresh");
    }

    @Test
    void theLossOfAllSecretsDoesNotStallAManager() {
        SlowDiskClock clock = new SlowDiskClock();
        PveStore store = storeWithManySecrets(clock);
        conceal();
        assertThat(store.read(SectionFormat.UNITS).isIntact()).isTrue();
        secretPaths().forEach(cluster.node("n1")::delete);
        assertThat(store.read(SectionFormat.UNITS).isIntact()).isFalse();
        assertThat(clock.sleptMillis).isZero();
    }

    @Test
    void theCheckOfAGuestIsPrivateTooAndKeepsASecretThatItShares() {
        String guests = SectionFormat.OPTIONS.path();
        cluster.add("vm:100", "n1");
        cluster.write(guests, "guest: 100\n\tcheck exec:login hunter2\n");
        cluster.run(60);
        assertThat(text(guests) + text(ConfigurationReader.lastGoodPath(guests)))
                .doesNotContain("hunter2");

        PveStore store = cluster.store();
        store.write(store.read(SectionFormat.UNITS).without(DB));
        cluster.run(30);
        assertThat(store.readResources().bySid().get("vm:100"))
                .extracting(resource -> resource.options().check())
                .isEqualTo(new HealthCheck.Command("login hunter2"));

        String secret =
                ResourceSecrets.pathOf(ResourceSecrets.references(text(guests)).getFirst());
        store.write(store.read(SectionFormat.OPTIONS).without("100"));
        assertThat(cluster.read(secret)).isEmpty();
    }
}

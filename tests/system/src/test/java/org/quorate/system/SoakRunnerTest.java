package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how {@code ./check --soak} chooses shards and keeps their results, with the shards a, b and c. The module of b depends on that of a. */
@Tag("scripts")
class SoakRunnerTest {
    private final ScriptedProject project;

    SoakRunnerTest(@TempDir Path directory) throws IOException {
        project = new ScriptedProject(directory);
    }

    private static List<String> started(String output) {
        return Pattern.compile("(\\S+): started")
                .matcher(output)
                .results()
                .map(line -> line.group(1))
                .toList();
    }

    @Test
    void aKilledSoakEndsItsShardAndContinuesWithIt() {
        project.output(
                "touch ../b.hangs; ./check --soak & until [ -s ../b.pid ]; do sleep 0.1; done; kill -KILL $!; rm ../b.hangs");
        Deadline.seconds(10)
                .await(
                        "the shard to end",
                        () -> !project.run("grep -a sleep /proc/$(cat ../b.pid)/cmdline")
                                .succeeded());

        assertThat(project.output("./check --soak --status", 1))
                .containsPattern("a +passed .*\nb +never run\nc +never run");
        assertThat(started(project.output("./check --soak"))).containsExactly("b", "c");
        assertThat(started(project.output("./check --soak"))).isEmpty();
    }

    @Test
    void aFailureRunsFirstAndOnlyAPassWithItsSeedClearsIt() {
        project.output("./check --soak --shard b; sleep 1; touch ../c.fails; ./check --soak", 1);
        String arguments = project.output("cat ../c.arguments");

        project.output("echo 'c passed 1a2b3c4d  seed 99999999999 5 s  2099-01-01T00:00:00Z  abc' >>tests/soak/ledger");
        project.output("mv ../c.fails ../c.skips; ./check --soak", 1);
        assertThat(project.output("./check --soak --status", 1)).containsPattern("c +failed");

        assertThat(started(project.output("rm ../c.skips; ./check --soak --for 1h")))
                .containsExactly("c", "b", "a");
        assertThat(project.output("cat ../c.arguments")).isEqualTo(arguments);
        assertThat(project.output("grep -v '^#' tests/soak/ledger").lines())
                .hasSize(3)
                .allMatch(line -> line.contains(" passed "));
    }

    @Test
    void splittingAShardDoesNotClearItsFailure() {
        project.output("touch ../b.fails; ./check --soak", 1);
        String seed =
                project.output("grep -o 'quorate.from=[0-9]*' ../b.arguments").strip();

        project.output("sed -i 's|^b |b/2 |' tests/soak/shards; ./check --soak; cp tests/soak/ledger ../nightly");
        assertThat(project.output("./check --soak --status", 1)).containsPattern("b +failed .* not in the table");

        project.output(
                "sed -i '/^b-2 /d; /^b /{s/^b/b-2/; s/[^ ]*$/0/}' tests/soak/ledger; ./check --soak && ./check --soak --status");
        assertThat(project.output("cat ../b-2.arguments")).contains(seed + ' ');
        project.output("cat ../nightly >>tests/soak/ledger; ./check --soak --status");
    }

    @Test
    void movingATestOutOfAShardDoesNotClearItsFailure() {
        project.output("touch ../a.fails; ./check --soak --shard a", 1);

        project.output("rm ../a.fails; echo 'slow compute ATest#slow*' >>tests/soak/shards; ./check --soak", 1);

        assertThat(project.output("./check --soak --status", 1)).containsPattern("former-a +failed");
    }

    @Test
    void mergedLedgersKeepEachFailureWhoseSeedHasNotPassed() {
        project.output("printf 'a %s 1a2b3c4d  seed %s 5 s  2026-01-0%sT00:00:00Z  0\\n'"
                + " failed 11 1 passed 11 3 failed 22 2 failed 33 4 >tests/soak/ledger");

        assertThat(project.output("./check --soak --status", 1)).containsPattern("a +failed .* seed 22 ");
        assertThat(project.output("./check --soak; ./check --soak --status", 1))
                .containsPattern("a +failed .* seed 33 ");
        project.output("./check --soak; ./check --soak --status");
    }

    @Test
    void theGateRunsItsShardsUntilTheyAreCurrent() {
        project.output("sed -i 's/^b /[gate]\\n&/; s/^c /[other]\\n&/' tests/soak/shards");

        assertThat(started(project.output("./check --soak --shard gate"))).containsExactly("b");
        assertThat(started(project.output("./check --soak --shard gate"))).isEmpty();
    }

    @Test
    void theSeedChoosesAVariantSoThatAFailureRepeatsIt() {
        project.output("sed -i 's/^c .*/c%2 compute CTest\\nc compute CTest#slow/' tests/soak/shards");
        String script = "echo 'c failed 1a2b3c4d  seed %d 5 s  2026-01-01T00:00:00Z  0' >tests/soak/ledger;"
                + " ./check --soak --shard c >/dev/null; cat ../c.arguments";

        assertThat(project.output(script.formatted(30))).contains("part=1 -Dquorate.parts=2", "!CTest#slow");
        assertThat(project.output(script.formatted(31))).contains("part=2 -Dquorate.parts=2");
        assertThat(project.output(script.formatted(32))).contains("=CTest#slow", "parts=1");
        assertThat(project.output("sed -i '1i [gate]' tests/soak/shards; ./check --soak", 65))
                .contains("not be in the gate");
    }

    @Test
    void theStatusSaysIfAllShardsTakeMoreThanTenHours() {
        String script =
                "printf '%%s passed 1a2b3c4d  seed 1 %d s  2026-01-01T00:00:00Z  0\\n' a b c >tests/soak/ledger;"
                        + " ./check --soak --status";

        assertThat(project.output(script.formatted(12_000))).contains("together they took 10 h 0 min\n");
        assertThat(project.output(script.formatted(12_020))).contains("10 h 1 min, which is too long");
    }

    @Test
    void onlyItsProbesAndTransportMakeAShardOfTheDoctorStale() {
        String inputs = "cd \"$SOURCES\"; for part in selection shards; do . tests/runner/$part.sh; done; read_shards;"
                + " git ls-files | inputs_of drills-ha | grep -v ^tests/system/src/ | xargs dirname | sort -u";

        assertThat(project.output(inputs).lines())
                .containsExactly(
                        "ops/diagnosis/src/main/java/org/quorate/diagnosis/probe",
                        "ops/diagnosis/src/main/java/org/quorate/diagnosis/transport");
    }

    @Test
    void aFailureThatMavenIgnoresIsNoPass() {
        project.output("sed -i '/^shard=/a echo \"<<< FAILURE!\"' ../bin/mvn");

        assertThat(project.output("./check --soak --shard a", 1)).contains("a: failed");
    }

    @Test
    void noShardStartsIfTheSourcesHaveChangedDuringTheBuild() {
        project.output("sed -i '1a touch core/a/src/main/java/New.java' ../bin/mvn");

        assertThat(project.output("./check --soak", 1))
                .contains("changed during the build")
                .doesNotContain("started");
    }

    @Test
    void aSoakWaitsForTheShardsOfAKilledOne() {
        String script = """
                sed -i '/^shard=/a trap "" TERM; touch ../began; until grep -qs -e waiting -e building ../second; do sleep 0.1; done' ../bin/mvn
                ./check --soak >../first & until [ -e ../began ]; do sleep 0.1; done; kill -KILL $!; wait
                ./check --soak --shard a | tee ../second""";

        assertThat(project.output(script)).containsSubsequence("waiting until the shards", "building", "a: passed");
    }

    @Test
    void aPackageWhoseSourcesHaveChangedDuringItsBuildIsNotUsed() {
        String script = """
                . tests/runner/shards.sh; . tests/runner/soak.sh
                logs=target; failed_steps=(); checksums=$(file_checksums)
                die() { echo "$1"; exit 1; }
                use_package() { mkdir -p target/package; echo "$1" >target/package/sources; touch core/a/src/main/java/New.java; }
                provide_package""";

        assertThat(project.output(script, 1)).contains("the sources have changed");
        project.output("test ! -e target/package/sources");
    }

    @Test
    void aShardIsStaleOnlyIfSomethingThatItUsesHasChanged() {
        project.output(
                "./check --soak; touch README.md core/c/src/test/java/OtherTest.java core/a/src/main/java/New.java");

        assertThat(project.output("./check --soak --status"))
                .containsPattern("a .* s  stale: core/a changed\nb .* s  stale: core/a changed\nc .* s\n");
        assertThat(started(project.output("./check --soak"))).containsExactly("a", "b");
    }

    @Test
    void theTestResourcesOfAnotherModuleCountOnlyIfAShardNamesThem() {
        project.output("mkdir core/a/src/test/resources; ./check --soak; touch core/a/src/test/resources/one");
        assertThat(started(project.output("./check --soak"))).containsExactly("a");

        project.output(
                "echo ../a/src/test/resources >>core/b/src/test/java/BTest.java; ./check --soak; touch core/a/src/test/resources/two");
        assertThat(started(project.output("./check --soak"))).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void theAnsibleRoleCountsOnlyIfAShardNamesIt() {
        project.output(
                "echo '\"../../ansible\"' >>core/c/src/test/java/CTest.java; ./check --soak; mkdir ansible; touch ansible/site.yml");
        assertThat(started(project.output("./check --soak"))).containsExactly("c");
    }

    @Test
    void theDoctorMakesNoShardStaleThatRunsOnlyDaemons() {
        String inputs = "cd \"$SOURCES\"; for part in selection shards; do . tests/runner/$part.sh; done; read_shards;"
                + " git ls-files | inputs_of %s | cut -d / -f 1,2 | sort -u";

        assertThat(project.output(inputs.formatted("files-faults-five")).lines())
                .contains("core/totem", "daemons/pmxcfs", "daemons/qdevice-daemons", "packaging/launcher")
                .doesNotContain("ops/diagnosis", "ops/agent", "daemons/ha-daemons");
        for (String shard : List.of("files-commands", "local-cluster", "joins", "gfs2")) {
            assertThat(project.output(inputs.formatted(shard)).lines())
                    .contains("ops/diagnosis", "ops/agent", "daemons/ha-daemons");
        }
    }

    @Test
    void aSupportClassMakesOnlyTheShardsStaleThatUseItDirectlyOrNot() {
        project.output(
                "cd core/c/src/test/java; echo Direct >>CTest.java; echo Indirect >Direct.java; touch Indirect.java");
        project.output(
                "./check --soak; touch core/b/src/test/java/Unused.java; echo >>core/c/src/test/java/Indirect.java");

        assertThat(started(project.output("./check --soak"))).containsExactly("c");
    }

    @Test
    void aModeOrAnotherJdkMakesAShardStale() {
        project.output(
                "mkdir ../jdk; ln -s \"$JAVA_HOME/bin\" ../jdk; cp \"$JAVA_HOME/release\" ../jdk; ./check --soak");

        assertThat(project.output("chmod +x core/c/pom.xml; JAVA_HOME=../jdk ./check --soak --status"))
                .contains("1 of those are stale");
        assertThat(project.output("echo PATCH=1 >>../jdk/release; JAVA_HOME=../jdk ./check --soak --status"))
                .contains("the JDK changed", "3 of those are stale");
    }

    @Test
    void aDeletedResourceLeavesTheBuild() {
        project.output("cd core/a; mkdir -p src/main/resources target/classes;"
                + " touch src/main/resources/kept target/a.jar target/classes/{A.class,kept,deleted}");

        project.output("./check --soak --shard a");

        assertThat(project.output("find core/a/target -type f -printf '%f\\n'").lines())
                .containsExactlyInAnyOrder("A.class", "kept");
    }

    @Test
    void aFailureIsRecordedBeforeItsShardEnds() {
        project.output("sed -i '/^shard=/a echo \"<<< FAILURE!\"' ../bin/mvn; touch ../a.hangs");

        project.output("./check --soak & until [ -e tests/soak/ledger ]; do sleep 0.1; done; kill $!");

        assertThat(project.output("./check --soak --status", 1)).containsPattern("a +failed");
    }

    @Test
    void changesDuringAShardMakeItStaleAndStayInTheLedger() {
        String line = "c failed 1a2b3c4d  seed 17 5 s  2026-01-01T00:00:00Z  0";
        project.output("echo 'touch core/a/new; echo \"" + line + "\" >>tests/soak/ledger' >>../bin/mvn");

        project.output("./check --soak --shard a; rm core/a/new");

        assertThat(project.output("./check --soak --status", 1)).containsPattern("a +passed .* stale.*\n.*\nc +failed");
    }

    @Test
    void partsAndMethodsAreEachTakenOnce() {
        project.output("echo 'slow/2 light ATest#slow*' >>tests/soak/shards");

        assertThat(started(project.output("./check --soak --shard 1/2; ./check --soak --shard 2/2")))
                .containsExactlyInAnyOrder("a", "b", "c", "slow-1", "slow-2");
        assertThat(project.output("cat ../a.arguments")).contains(" -Dtest=ATest,!ATest#slow* ");
        assertThat(project.output("cat ../slow-2.arguments"))
                .contains(" -Dtest=ATest#slow* ", "-Dquorate.part=2 -Dquorate.parts=2");
    }

    @Test
    void noShardStartsAfterTheDuration() {
        assertThat(started(project.output("sed -i '/^shard=/a sleep 3' ../bin/mvn; ./check --soak --for 1s")))
                .containsExactly("a");
    }

    @Test
    void aShardThatRunsAloneWaitsForTheOneBeforeIt() {
        String output =
                project.output("sed -i 's/compute/light/; s/b light/b alone/' tests/soak/shards; ./check --soak");

        assertThat(output).containsSubsequence("a: passed", "b: started", "b: passed", "c: started");
    }

    @Test
    void noShardComputesBesideOneThatRunsAlone() {
        String script = """
                . tests/runner/ledger.sh; . tests/runner/soak.sh
                declare -A shard_load=([a]=alone [c]=compute [d]=compute); CORES=4
                start_shard() { echo "$1 starts"; pid_of[$1]=1; }
                real_queue=(a) compute_queue=(d) pid_of[c]=1 computing=1; start_what_fits
                echo c ends; pid_of=() computing=0; start_what_fits; start_what_fits
                echo a ends; pid_of=(); start_what_fits""";

        assertThat(project.output(script).lines()).containsExactly("c ends", "a starts", "a ends", "d starts");
    }

    @Test
    void noShardStartsBesideOneThatIsStillLaunching() {
        String script = """
                . tests/runner/ledger.sh; . tests/runner/soak.sh
                cpu_ticks() { echo 0 $SECONDS; }
                declare -A shard_load=([a]=light); SLOTS=2 used_slots=1 launched=$LAUNCH_SECONDS
                begin_interval
                for SECONDS in 16 32 48; do has_room_for a && echo starts || echo waits; done""";

        assertThat(project.output(script).lines()).containsExactly("waits", "waits", "starts");
    }

    @Test
    void aLightShardGoesAheadOnlyIfItLeavesSlotsForTheFirstOne() {
        String script = """
                . tests/runner/ledger.sh; . tests/runner/soak.sh
                declare -A shard_load=([h]=heavy [i]=heavy [a]=alone [k]=light [l]=light [m]=light); SLOTS=5; SLOTS_BY_LOAD[alone]=5
                choose() { real_queue=("$@"); choose_next; echo "${real_queue[next]}"; }
                choose i k
                pid_of[h]=1 used_slots=3; choose i a k; choose a k
                pid_of[l]=1 pid_of[m]=1 used_slots=5; choose i k""";

        assertThat(project.output(script).lines()).containsExactly("i", "k", "a", "i");
    }

    /** After one, bash 5.2 can miss the end of a child that has the same id. Ids repeat within minutes in a soak. */
    @Test
    void theRunnerUsesNoProcessSubstitution() {
        assertThat(project.output("grep -n '[<>](' check tests/runner/*", 1)).isEmpty();
    }

    @Test
    void badInputIsRefusedWithItsCause() {
        assertThat(project.output("./check --soak --shard 3/2", 64)).contains("a part like 2/6");
        assertThat(project.output("./check --soak --shard a,d", 64)).contains("chooses no shard");
        assertThat(project.output("./check --soak -Dquorate.seed=1", 64)).contains("takes no properties");
        assertThat(project.output("echo '=======' >tests/soak/ledger; ./check --soak", 65))
                .contains("damaged line");
        project.output("echo 'abstract class Base extends CTest' >core/c/src/test/java/Base.java");
        assertThat(project.output(
                        "echo 'class DTest extends Base' >core/c/src/test/java/DTest.java; ./check --soak", 65))
                .contains("DTest.java has long tests");
        assertThat(project.output("echo 'again compute ATest' >>tests/soak/shards; ./check --soak", 65))
                .contains("both have all of ATest");
    }

    @Test
    void everyLongTestOfThisRepositoryIsInAShard() {
        String script =
                "cd \"$SOURCES\"; die() { echo \"$1\"; exit 1; }; . tests/runner/shards.sh; read_shards; echo \"${shards[@]}\"";

        assertThat(project.output(script)).contains("ha-lease-failover");
    }
}

package org.quorate.diagnosis.requirement;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.diagnosis.fact.PreflightFacts;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.Section;
import org.quorate.ha.placement.RrdFigures;
import org.quorate.host.Subprocess;

/** The guest 100 runs on the node a, and the node b inspects it at noon on a Sunday. */
class ZfsReplicasTest {
    private static final ZonedDateTime NOW = ZonedDateTime.parse("2027-01-10T12:01+01:00[Europe/Vienna]");
    private static final String DISK = "scsi0: tank:vm-100-disk-0,size=8G";
    private static final String FRESH = snapshot("vm-100-disk-0", "100-0", "PT1M");

    private String job = "target b";
    private String home = "a";
    private String type = "vm";

    private static String snapshot(String name, String job, String age) {
        return "rpool/data/%1$s\nrpool/data/%1$s@__replicate_%2$s_%3$d__\n"
                .formatted(name, job, NOW.minus(Duration.parse(age)).toEpochSecond());
    }

    private PreflightFacts.Service inspect(String config, String listing) throws IOException {
        return inspectWith(config, (words, _) -> {
            assertThat(words).endsWith("rpool/data");
            return new Subprocess.ProcessResult(0, ("rpool/data\n" + listing).getBytes(UTF_8), "");
        });
    }

    private PreflightFacts.Service inspectWith(String config, ProgramRunner zfs) throws IOException {
        Map<String, String> files = Map.of(
                "storage.cfg",
                "zfspool: tank\n\tpool rpool/data\n\tsparse\n",
                "replication.cfg",
                "local: 1000-0\n\ttarget b\n\nlocal: 100-0\n\t" + job.replace(";", "\n\t") + '\n',
                "nodes/" + home + (type.equals("vm") ? "/qemu-server" : "/lxc") + "/100.conf",
                config);
        return new ServiceRequirements(
                        (words, input) -> words.getLast().equals("/dev/kvm")
                                ? new Subprocess.ProcessResult(0, "/dev/kvm\nrw\n1 0 0 0 0 0".getBytes(UTF_8), "")
                                : zfs.run(words, input),
                        "b",
                        path -> files.getOrDefault(path, ""),
                        new RrdFigures("pve2-node/b:1\npve2-storage/b/tank:1:9:1", Set.of(), Map.of()),
                        List.of(),
                        NOW)
                .inspect(Resource.of(Section.of(type, "100"), home), home);
    }

    @Test
    void eachDiskThatAStartNeedsHasTheTimeOfItsNewestSnapshot() throws IOException {
        PreflightFacts.Service result = inspect(
                """
                scsi0: tank:base-9-disk-0/vm-100-disk-0,size=8G
                efidisk0: efitype=4m,file=tank:vm-100-disk-1
                tpmstate0: tank:vm-100-disk-2,version=v2.0
                ide2: tank:vm-100-cloudinit,media=cdrom
                unused0: tank:vm-100-disk-3

                [before]
                scsi1: tank:vm-100-disk-4
                """,
                FRESH + snapshot("vm-100-disk-0", "100-1", "P9D") + snapshot("vm-100-disk-20", "100-0", "PT1M")
                        + "rpool/data/vm-100-disk-1\nrpool/data/vm-100-disk-1@before\n");
        assertThat(result.problems()).isEmpty();
        assertThat(result.untested()).isEmpty();
        assertThat(result.replicas())
                .containsExactly(
                        new PreflightFacts.Replica(
                                "tank:base-9-disk-0/vm-100-disk-0",
                                1000 * (NOW.toEpochSecond() - 60),
                                1000 * NOW.withMinute(15).toEpochSecond(),
                                "",
                                ""),
                        new PreflightFacts.Replica("tank:vm-100-disk-1", 0, 0, "has no snapshot of a replication", ""),
                        new PreflightFacts.Replica("tank:vm-100-disk-2", 0, 0, "is missing", ""));
    }

    @Test
    void aContainerHasSubvolumesOfWhichOneIsLeftOut() throws IOException {
        type = "ct";
        PreflightFacts.Service result = inspect(
                "rootfs: tank:subvol-100-disk-0,replicate=1\nmp0: tank:subvol-100-disk-1,mp=/srv,replicate=0,size=1G",
                snapshot("subvol-100-disk-0", "100-0", "PT1M") + snapshot("subvol-100-disk-1", "100-0", "PT1M"));
        assertThat(result.replicas()).map(PreflightFacts.Replica::volume).containsExactly("tank:subvol-100-disk-0");
        assertThat(result.problems())
                .containsExactly("the volume tank:subvol-100-disk-1 is not replicated, because it has replicate=0");
        assertThat(result.usage())
                .isNotNull()
                .extracting(PreflightFacts.Usage::localData)
                .isEqualTo(List.of("tank:subvol-100-disk-1"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            target b;source a | 1 |
            target a;source b | 1 |
            target c;source a | 0 | neither on shared storage nor replicated
            target c;source b | 0 | neither on shared storage nor replicated
            target b;disable | 1 | the replication job 100-0 is disabled
            target b;disable 0 | 1 |
            target b;remove_job full | 1 | the replication job 100-0 is being removed
            """)
    void aWorkingJobMustLeadToThisNode(String settings, int replicas, String problem) throws IOException {
        job = settings;
        PreflightFacts.Service result = inspect(DISK, FRESH);
        assertThat(result.replicas()).hasSize(replicas);
        assertThat(result.problems()).hasSize(problem == null ? 0 : 1).allMatch(text -> text.contains(problem));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            | PT16M | current
            | PT31M | overdue
            */1 | PT10M | current
            */1 | PT12M | overdue
            2:00 | PT10H1M | current
            2:00 | PT34H1M | overdue
            11:15 | PT24H46M | current
            11:00 | PT25H1M | overdue
            mon..fri 8..17:0/15 | PT42H16M | current
            mon..fri 8..17:0/15 | PT42H31M | overdue
            2015-10-21 | PT1M | overdue
            now and then | PT1M | unknown
            | -PT1M | current
            | -PT1H | unknown
            """)
    void overdueFollowsTheSchedule(String schedule, String age, String expected) throws IOException {
        job += schedule == null ? "" : ";schedule " + schedule;
        PreflightFacts.Replica replica = inspect(DISK, snapshot("vm-100-disk-0", "100-0", age))
                .replicas()
                .getFirst();
        assertThat(replica.risk()).matches(expected.equals("overdue") ? "is overdue for the schedule '.+'" : "");
        assertThat(replica.doubt()).matches(expected.equals("unknown") ? ".+" : "");
    }

    @Test
    void aPoolThatHangsIsTriedOnce() throws IOException {
        AtomicInteger attempts = new AtomicInteger();
        PreflightFacts.Service result = inspectWith(DISK + "\nscsi1: tank:vm-100-disk-1", (_, _) -> {
            attempts.incrementAndGet();
            throw new IOException("it hangs");
        });
        assertThat(result.untested()).containsExactly("the replicas cannot be listed: it hangs");
        assertThat(attempts).hasValue(1);
    }

    @Test
    void aFailureOfZfsIsNoProofThatAReplicaIsMissing() throws IOException {
        PreflightFacts.Service result =
                inspectWith(DISK, (_, _) -> new Subprocess.ProcessResult(127, new byte[0], "zfs: not found\n"));
        assertThat(result.untested()).containsExactly("the replicas cannot be listed: zfs: not found");
        assertThat(result.replicas()).isEmpty();
    }

    @Test
    void theGuestsOwnNodeOnlySaysThatReplicasAreNeeded() throws IOException {
        home = "b";
        PreflightFacts.Service result = inspect(DISK, FRESH);
        assertThat(result.needsReplicas()).isTrue();
        assertThat(result.replicas()).isEmpty();
        assertThat(inspect("ide2: none,media=cdrom", "").needsReplicas()).isFalse();
    }
}

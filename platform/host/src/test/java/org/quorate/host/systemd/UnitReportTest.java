package org.quorate.host.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@SuppressWarnings("NullAway.Init") // JUnit sets the directory.
class UnitReportTest {
    private static final String APP = "app.service";
    private static final String LOCAL = "FragmentPath=/etc/systemd/system/x";
    private static final String STOP = "ExecStop={ path=stop ; status=0/0 }";

    @TempDir
    Path root;

    private final Map<String, String> units = new HashMap<>();

    @BeforeEach
    void createMachine() throws IOException {
        write("proc/self/mountinfo", "1 1 8:1 / / rw - ext4 /dev/sda1 rw\n2 1 0:50 / /nas rw - nfs4 nas:/ rw\n");
        write("etc/passwd", "root:x:0:0\ntoor:x:0:9\napp:x:100:100\nci:x:101:101\nops:x:102:102\n");
        write("etc/group", "root:x:0:\napp:x:100:\ndocker:x:99:bob,ci\nadmins:x:98:ops\n");
        write("etc/sudoers.d/admins", "# not app\n%admins ALL=(ALL) NOPASSWD: ALL\n");
        write("srv/launch", "#!/bin/sh\nexec docker --log-level warn \\\n  run app\n");
        write(
                "srv/plain",
                "#!/bin/sh\n# not docker run\necho try systemctl start db\nping db || die try docker start db\nexec server\n");
        write("srv/variable", "#!/bin/sh\nENGINE=$(command -v docker)\n\"${ENGINE}\" run -d app\n");
        write("nas/launch", "#!/bin/sh\nexec docker run app\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /usr/sbin/nginx -g daemon on; master_process on; | User=           | CONFINED
            /srv/plain                                       | User=app        | CONFINED
            /srv/plain                                       | DynamicUser=yes | CONFINED
            /srv/plain                                       | User=           | UNKNOWN
            /srv/plain                                       | User=toor       | UNKNOWN
            /srv/plain                                       | User=ci         | UNKNOWN
            /srv/plain                                       | User=102        | UNKNOWN
            /srv/plain                                       | User=from-ldap  | UNKNOWN
            /bin/sleep 1                                     | PAMName=login   | UNKNOWN
            /nas/launch                                      | User=           | UNKNOWN
            /usr/bin/docker-registry serve /etc/docker/run   | User=app        | CONFINED
            /usr/bin/docker run --rm app                     | User=app        | DELEGATED
            /usr/bin/docker compose -f a.yml up              | User=           | DELEGATED
            /bin/sh -c exec systemd-run --wait tick          | User=           | DELEGATED
            /bin/sh /srv/launch                              | User=           | DELEGATED
            /srv/variable                                    | User=           | DELEGATED
            /usr/bin/podman kube play app.yaml               | User=           | DELEGATED
            /usr/bin/virsh start db                          | User=           | DELEGATED
            /bin/systemctl start other                       | User=           | DELEGATED
            """)
    void onlyWhatIsKnownToStayInItsCgroupIsConfined(String line, String setting, Confinement.Level level)
            throws IOException {
        define(APP, start(line), setting, STOP);

        assertThat(report().confinement().level()).isEqualTo(level);
        assertThat(report().hazards()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            UnitFileState=enabled                                                | true
            UnitFileState=enabled-runtime                                        | true
            ActiveState=active                                                   | true
            FragmentPath=/etc/systemd/system/nap@1.service                       | true
            DropInPaths=/etc/systemd/system/nap@1.service.d/a.conf               | true
            UnitFileState=static                                                 | false
            UnitFileState=indirect                                               | false
            ActiveState=failed                                                   | false
            WantedBy=other@1.service                                             | false
            FragmentPath=/etc/systemd/system/nap@.service                        | false
            DropInPaths=/etc/systemd/system/nap@.service.d/a.conf                | false
            DropInPaths=/etc/systemd/system/nap@1.service.d/zz-quorate-ha.conf   | false
            """)
    void onlyWhatNamesTheInstanceShowsThatRootHasSetItUp(String property, boolean isSetUp) throws IOException {
        assertThat(UnitReport.isSetUp((_, _) -> Optional.of("Id=nap@1.service\n" + property), "nap@1.service"))
                .isEqualTo(isSetUp);
    }

    @Test
    void apachesScriptIsConfinedOnlyIfItStartsTheServerItself() throws IOException {
        write("usr/sbin/apachectl", "#!/bin/sh\n[ -n \"$APACHE_STARTED_BY_SYSTEMD\" ] || systemctl start apache2\n");
        define(APP, start("/usr/sbin/apachectl start"), STOP);
        assertThat(report().confinement().level()).isEqualTo(Confinement.Level.DELEGATED);
        define(APP, start("/usr/sbin/apachectl start"), STOP, "Environment=APACHE_STARTED_BY_SYSTEMD=true");
        assertThat(report().confinement().level()).isEqualTo(Confinement.Level.CONFINED);
    }

    @Test
    void aCommandThatIgnoresTheUserMustBeKnown() throws IOException {
        String post = "ExecStartPostEx={ path=%1$s ; argv[]=%1$s ; flags=no-setuid ; status=0/0 }";
        define(APP, start("/bin/sh -c exec mariadbd"), "User=app", post.formatted("/etc/mysql/debian-start"));
        assertThat(report().confinement().level()).isEqualTo(Confinement.Level.CONFINED);

        define(APP, start("/bin/sh -c exec mariadbd"), "User=app", post.formatted("/srv/plain"));
        assertThat(report().confinement().level()).isEqualTo(Confinement.Level.UNKNOWN);
    }

    @Test
    void aUnitWhoseFilesCannotBeReadIsNotConfined() throws IOException {
        define(APP, start("/srv/plain"), "User=app");
        Files.delete(root.resolve("proc/self/mountinfo"));

        assertThat(report().confinement().level()).isEqualTo(Confinement.Level.UNKNOWN);
    }

    @Test
    void delegatedWorkThatNothingStopsIsAHazard() throws IOException {
        define(
                APP,
                start("/bin/sh -c printf a\n\nb; systemd-run --wait tick"),
                "ExecStopPost={ path=/bin/rm ; status=0/0 }");

        assertThat(report().hazards()).singleElement().asString().contains("systemd-run", "add an ExecStop=");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"docker run --restart=always app", "docker compose up", "docker start -a web", "virsh start db"})
    void workThatItsDaemonStartsAtBootIsAHazard(String line) throws IOException {
        write("srv/compose.yaml", "services:\n  web:\n    restart: unless-stopped\n");
        write("var/lib/docker/containers/1/config.v2.json", "{\"Name\":\"/web\"}");
        write("var/lib/docker/containers/1/hostconfig.json", "{\"RestartPolicy\":{\"Name\":\"always\"}}");
        write("etc/libvirt/qemu/autostart/db.xml", "");
        define(APP, start(line), STOP, "WorkingDirectory=/srv");

        assertThat(report().hazards()).singleElement().asString().contains("would start again");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/usr/bin/virsh -q shutdown db", "machinectl stop db", "systemctl stop --no-block db"})
    void aStopCommandThatDoesNotWaitIsAHazard(String line) throws IOException {
        String stop = start(line).replace("ExecStartEx", "ExecStop");
        define(APP, start("virsh start db"), stop);
        assertThat(report().hazards()).singleElement().asString().contains("waits for its end");
        define(APP, start("virsh start db"), stop, STOP);
        assertThat(report().hazards()).isEmpty();
    }

    @Test
    void partsAreWhatRunsOnlyForTheUnitInTheOrderOfTheirStop() throws IOException {
        define(
                APP,
                start("sleep 1"),
                "Requires=\"a\\\\x2db.mount\" var.mount nas.mount worker.service docker.service cache.service");
        define(
                "a\\x2db.mount",
                LOCAL,
                "Where=/a-b",
                "Requires=systemd-fsck@sdb.service",
                "RequiredBy=app.service backup.service");
        define("backup.service", "TriggeredBy=backup.timer");
        define("systemd-fsck@sdb.service", "DefaultDependencies=no");
        define("var.mount", LOCAL, "RequiredBy=local-fs.target");
        define("nas.mount", LOCAL, "Type=nfs");
        define("worker.service", LOCAL, start("/srv/plain"));
        define("docker.service", "FragmentPath=/lib/systemd/system/docker.service");
        define("cache.service", LOCAL, "RequiredBy=enabled.service");
        define("enabled.service", "WantedBy=multi-user.target");

        assertThat(report().parts()).containsExactly("worker.service", "a\\x2db.mount", "systemd-fsck@sdb.service");
        assertThat(report().confinement().reason()).startsWith("worker.service runs 'plain'");

        define("other.service", start("sleep 1"), "Requires=\"a\\\\x2db.mount\" worker.service");
        assertThat(report("other.service").sharedParts())
                .containsOnlyKeys(report().parts())
                .containsValue("other.service");
        define("worker.service", LOCAL, "Type=oneshot");
        assertThat(report("other.service").parts()).doesNotContain("worker.service");
    }

    @Test
    void anUmbrellaAndItsDaemonCannotBothBeResources() throws IOException {
        define(APP, "Type=oneshot", start("/bin/true"), "Wants=db.service");
        define("db.service", "PartOf=app.service");
        assertThat(report().parts()).containsExactly("db.service");
        assertThat(report("db.service").hazards())
                .singleElement()
                .asString()
                .contains("its work is done by db.service");

        define("db.service", "Type=oneshot", start("/bin/true"), "Wants=app.service");
        define(APP, "PartOf=db.service", "WantedBy=db.service");
        assertThat(report().startsAtBoot()).isTrue();
        assertThat(report("db.service").hazards()).singleElement().asString().contains("a part of systemd:db.service");
    }

    @Test
    void anUmbrellaStandsForEnabledInstancesButNotForHandStartedOnes() throws IOException {
        define(APP, "Type=oneshot", start("/bin/true"), "ConsistsOf=db.service");
        define("db.service", "PartOf=app.service");
        assertThat(report().hazards()).singleElement().asString().contains("its work is done by db.service");

        define("db.service", "PartOf=app.service", "UnitFileState=enabled");
        assertThat(report().parts()).containsExactly("db.service");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TriggeredBy=data.automount", "RequiredBy=remote-fs.target\nOptions=rw,_netdev"})
    void aDiskThatEveryNodeWouldMountIsAHazard(String cause) throws IOException {
        define(APP, start("sleep 1"), "Requires=data.mount");
        define("data.mount", LOCAL, "Where=/data", cause);
        define("data.automount", "RequiredBy=local-fs.target");

        assertThat(report().hazards()).singleElement().asString().contains("/data");
    }

    @Test
    void servicesThatDependOnTheUnitAreNamedUnlessTheyAreManaged() throws IOException {
        define(
                APP,
                start("sleep 1"),
                "Wants=part.service",
                "RequiredBy=job.service other.service app.target",
                "ConsistsOf=part.service worker.service");
        define("part.service", "PartOf=app.service");

        assertThat(report("other.service").dependents()).containsExactly("job.service", "worker.service");
    }

    @ParameterizedTest
    @ValueSource(strings = {"RequiredBy", "RequisiteOf", "BoundBy", "ConsistsOf", "PropagatesStopTo"})
    void dependentsAreFollowedThroughPartsTargetsAndCycles(String property) throws IOException {
        define(APP, start("sleep 1"), "Wants=part.service", "WantedBy=unaffected.service");
        define("part.service", "PartOf=app.service", property + "=jobs.target");
        define("jobs.target", property + "=job.service");
        define("job.service", property + "=job.timer jobs.target app.service");

        assertThat(report().dependents()).containsExactly("job.service", "job.timer");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            corosync.service       | User=
            watchdog-mux.service   | User=
            quorate-ocf@fs.service | User=
            multi-user.target      | User=
            local-fs.target        | DefaultDependencies=no
            early.service          | DefaultDependencies=no
            managed.service        | DropInPaths=/etc/systemd/system/managed.service.d/zz-quorate-ha.conf
            """)
    void theClusterAndTheBasicSystemAreNoDependentsAndPassNothingOn(String unit, String setting) throws IOException {
        define(APP, start("sleep 1"), "RequiredBy=" + unit);
        define(unit, setting, "RequiredBy=ssh.service");

        assertThat(report().dependents()).isEmpty();
    }

    private static String start(String line) {
        return "ExecStartEx={ path=" + line.split(" ")[0] + " ; argv[]=" + line
                + " ; flags= ; start_time=[n/a] ; status=0/0 }";
    }

    private void define(String unit, String... lines) {
        units.put(unit, String.join("\n", lines) + '\n');
    }

    private UnitReport report(String... managed) throws IOException {
        Systemctl systemctl = (_, words) -> Optional.of(words.stream()
                .skip(words.indexOf("--") + 1L)
                .map(unit -> "Id=" + unit + "\nLoadState=loaded\n" + units.getOrDefault(unit, ""))
                .collect(Collectors.joining("\n")));
        return UnitReport.of(systemctl, root, APP, List.of(managed));
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).resolveSibling(""));
        Files.writeString(root.resolve(path), text);
    }
}

package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** What apt and dpkg do with the package: the first machine is a Proxmox VE node made of stand-ins, the others have plain Debian. */
class PackageRelationsTest extends BootedMachinesTestBase {
    private static final String STAND_INS = ". /media/stand-ins.sh; ";
    private static final String APT = "yes | apt install /media/quorate.deb";
    private static final String APT_GET = "apt-get -y install /media/quorate.deb";
    private static final String DOCTOR = "apt-get -y --no-remove install /media/quorate-doctor.deb";
    private static final String DPKG = "dpkg -i /media/quorate.deb";
    private static final String EXPLANATION = "(?i)quorate-would-break-proxmox-ve\\W+install-quorate-proxmox";
    private static final String PACKAGES =
            "dpkg-query -W -f '${Package} ${Version} ${Status}\\n' | grep -v not-installed";

    /** A service that has been restarted has another invocation id. */
    private static final String SERVICES =
            "systemctl show -p Id,ActiveState,InvocationID corosync corosync-qdevice pve-cluster pve-ha-lrm pveproxy";

    void standInsForProxmox() throws IOException {
        one.output(withStandIns() + "install_proxmox");
    }

    @Test
    @MachineTestStep(from = "standInsForProxmox", to = "standInsForProxmox")
    @Order(1)
    void dpkgRefusesOnProxmoxWhateverBuildOfCorosyncItHas() {
        for (String line : List.of(APT, APT_GET, DPKG)) {
            assertThat(refusedWithoutAChange(line)).contains("conflicting packages - not installing quorate");
        }
    }

    @Test
    @MachineTestStep(from = "standInsForProxmox", to = "standInsForProxmox")
    @Order(2)
    void aptRefusesOnProxmoxBeforeItInstallsADependency() {
        one.output("dpkg --remove libnss3-tools");
        for (String build : List.of("3.1.7-pve3", "3.1.9-pve1", "3.1.10-pve2~bpo12+1", "3.2.0-pve1", "4.0.0-pve1")) {
            one.output(STAND_INS + "install_proxmox_library " + build);
            assertThat(refusedWithoutAChange(APT_GET)).contains("unmet dependencies");
        }
        assertThat(refusedWithoutAChange(APT)).contains("unmet dependencies");
        assertThat(refusedWithoutAChange(DPKG)).contains("conflicting packages - not installing quorate");
    }

    /** dpkg stops corosync for a moment here, which is why the preinst cannot be the only guard. */
    @Test
    @MachineTestStep(from = "standInsForProxmox", to = "standInsForProxmox")
    @Order(3)
    void thePreinstRefusesWhenDpkgIsForced() {
        String before = one.output(PACKAGES + " | cut -d ' ' -f 1,2,5");
        assertThat(refused(one, "dpkg --force-conflicts --force-overwrite -i /media/quorate.deb"))
                .contains("cannot be installed on Proxmox VE", "quorate-proxmox instead");
        assertThat(one.output(PACKAGES + " | cut -d ' ' -f 1,2,5")).isEqualTo(before);
        assertThat(one.output("cat /usr/bin/pmxcfs /usr/bin/pvecm /usr/sbin/corosync"))
                .isEqualTo("# pve-cluster\n# libpve-cluster-api-perl\n# corosync\n");
        assertThat(one.output(SERVICES)).doesNotContainPattern("ActiveState=(?!active)");
    }

    @Test
    @MachineTestStep(from = "standInsForProxmox", to = "standInsForProxmox")
    @Order(4)
    void itReplacesDebiansCorosyncAndAnEarlierRelease() {
        MachinePool.inParallel(List.of(two, three), machine -> {
            machine.output(
                    machine.equals(two)
                            ? STAND_INS + "apt-get -y install corosync corosync-qdevice; install_notifyd_of_debian_13"
                            : STAND_INS + "install_earlier_quorate");
            machine.output(APT_GET + " && " + DOCTOR + " && apt-get check");
            assertThat(machine.output("dpkg --audit; dpkg --verify quorate")).isEmpty();
            assertThat(machine.output("corosync -v")).contains("Quorate");
            assertThat(machine.output(PACKAGES))
                    .containsPattern("(?m)^quorate \\S+ install ok installed$")
                    .doesNotContainPattern("(?m)^corosync\\S* .* installed$");
            assertThat(machine.output("dpkg-query -W -f '${Provides} ${Replaces}' quorate"))
                    .contains("corosync")
                    .doesNotContain("pve");
            machine.output(
                    "apt-get -y install corosync corosync-qdevice </dev/null && dpkg-query --status corosync-qdevice");
            machine.output("test -d /etc/corosync/qdevice/net");
            assertThat(machine.output("corosync -v")).contains("Quorate");
        });
    }

    @Test
    @MachineTestStep(from = "standInsForProxmox", to = "standInsForProxmox")
    @Order(5)
    void goingBackTakesOneDeliberateStepAndNoTerminal() {
        two.output("dpkg -s quorate || " + APT_GET);
        two.output("rm /etc/apt/preferences.d/quorate.pref"
                + " && apt-get -y -o Dpkg::Options::=--force-confold install corosync corosync-qdevice </dev/null");
        assertThat(two.output("corosync -v; dpkg --audit; ls /etc/apt/sources.list.d"))
                .startsWith("Corosync")
                .doesNotContainIgnoringCase("quorate");
    }

    @Test
    @MachineTestStep(from = "standInsForProxmox", to = "standInsForProxmox")
    @Order(6)
    void itInstallsWithoutProcAndSystemdAsInAnImageBuild() {
        two.output("dpkg --purge quorate; unshare -m sh -ec 'mount -t tmpfs none /proc; mount -t tmpfs none /run; "
                + APT_GET + "'");
        assertThat(two.output("dpkg --audit; dpkg-query -W -f '${Status}' quorate"))
                .isEqualTo("install ok installed");
    }

    @Test
    @MachineTestStep(from = "standInsForProxmox", to = "standInsForProxmox")
    @Order(7)
    void aMachineThatIsOnlyAQnetdRunsNothingElse() {
        three.output("dpkg -s quorate || " + APT_GET);
        three.output("apt-get -y install corosync-qnetd </dev/null && systemctl is-active corosync-qnetd");
        three.await("! pidof quorate-api pmxcfs");
        // A boot starts this unit.
        three.output(
                "systemctl start corosync && ! systemctl is-active quorate-api && ! systemctl is-enabled pve-cluster");
    }

    @Test
    @MachineTestStep(from = "standInsForProxmox")
    @Order(8)
    void thePackageForProxmoxWaitsForASafeRestartAndLeavesAsItCame() {
        one.output("""
                mkdir -p /etc/corosync; head -c 256 /dev/urandom >/etc/corosync/authkey; touch /root/ha; systemctl restart pve-ha-lrm
                printf '%s\\n' 'totem {' 'version: 2' 'cluster_name: pve' 'config_version: 1' 'secauth: on' '}' \\
                    'quorum {' 'provider: corosync_votequorum' '}' \\
                    'nodelist {' 'node {' 'name: pvhp1' 'nodeid: 1' 'ring0_addr: 10.77.0.1' '}' '}' >/etc/corosync/corosync.conf
                """);
        String state =
                STAND_INS + "files_of_proxmox; systemctl show -p Type,ExecStart corosync pve-cluster | cut -d ';' -f 1";
        String before = one.output(state);
        String services = one.output(SERVICES);
        assertThat(one.output("apt-get -y install /media/quorate-proxmox.deb"))
                .contains("HA is in use", ProxmoxTestBase.RESTART);
        assertThat(one.output(SERVICES)).isEqualTo(services);
        assertThat(one.output(ProxmoxTestBase.RESTART + " && test -d /run/watchdog-mux.active"))
                .containsSubsequence("stopping pve-ha-lrm", "restarting corosync", "starting pve-ha-lrm");
        one.await("touch /etc/pve/word && curl -fsk https://10.77.0.1:5999/metrics");
        runTheDecisionsOfTheScripts();
        services = one.output(SERVICES);
        one.output(DOCTOR);
        // This also fails if the doctor's package lacks a jar or a module of the JDK.
        assertThat(one.run("quorate-doctor 2>&1").stdout())
                .contains("on 1 of 1 node", "the package for it is quorate-proxmox")
                .doesNotContainPattern("(java|org)/\\w+/");
        assertThat(one.output(SERVICES)).isEqualTo(services);
        one.output(
                "apt-get -y remove quorate-proxmox && ! pidof pmxcfs quorate-api && systemctl is-active corosync pve-cluster");
        assertThat(one.output(state)).isEqualTo(before);
    }

    /** PackageHooksTest has their logic. Here they run on the package's modules and runtime. */
    private void runTheDecisionsOfTheScripts() {
        String leaseObstacle = "/usr/lib/quorate/bin/lease-obstacle /etc/pve";
        one.output("mkdir -p /etc/pve/nodes/pvhp1 && cp /etc/corosync/corosync.conf /etc/pve");
        one.await("obstacle=$(" + leaseObstacle + ") && test -z \"$obstacle\"");
        assertThat(one.output(
                        "echo '{\"quorate\":{\"guard\":\"leased\"}}' >/etc/pve/local/lrm_status && " + leaseObstacle))
                .isEqualTo("node pvhp1 may still have a lease\n");
        one.output("rm /etc/pve/local/lrm_status");
    }

    /**
     * Runs a command line and returns its output. It must fail with the explanation, and leave all packages, files and
     * services unchanged.
     */
    private String refusedWithoutAChange(String line) {
        String before = one.output("touch /root/before; " + PACKAGES + "; " + SERVICES);
        assertThat(before).contains("proxmox-ve").doesNotContainPattern("ActiveState=(?!active)");
        String printed = refused(one, line);
        assertThat(one.output(PACKAGES + "; " + SERVICES)).as(printed).isEqualTo(before);
        // A file that is deleted or renamed changes its directory.
        assertThat(one.output("find /etc /usr -cnewer /root/before"))
                .as(printed)
                .isEmpty();
        assertThat(printed).containsPattern(EXPLANATION);
        return printed;
    }
}

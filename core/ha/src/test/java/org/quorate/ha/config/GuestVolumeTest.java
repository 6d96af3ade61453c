package org.quorate.ha.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GuestVolumeTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            scsi0: ceph:vm-1-disk-0,size=8G             | ceph:vm-1-disk-0        | ceph | true
            virtio12: size=8G,file=ceph:vm-1-disk-0     | ceph:vm-1-disk-0        | ceph | true
            mp0: mp=/data,volume=nas:1/a.raw            | nas:1/a.raw             | nas  | true
            scsi1: /dev/disk/by-path/pci-0000:00,ro=1   | /dev/disk/by-path/pci-0000:00 | '' | true
            ide2: none,media=cdrom                      | none                    | ''   | false
            dev0: path=/dev/dri/card0,gid=44            | /dev/dri/card0          | ''   | false
            hookscript: nas:snippets/hook.sh            | nas:snippets/hook.sh    | nas  | false
            """)
    void findsTheSourceWhereverItStands(String line, String source, String storage, boolean isDisk) {
        assertThat(GuestVolume.current("scsihw: virtio-scsi-pci\r\n" + line + "\r\nunused0: ceph:old\n"))
                .singleElement()
                .returns(source, GuestVolume::source)
                .returns(storage, GuestVolume::storage)
                .returns(isDisk, GuestVolume::isDisk);
    }

    @Test
    void snapshotsAndPendingChangesAreNotCurrent() {
        String file = "scsi0: a:now\n[PENDING]\nscsi1: a:next\n[before]\nscsi0: a:former\n";

        assertThat(GuestVolume.current(file)).extracting(GuestVolume::name).containsExactly("now");
        assertThat(GuestVolume.all(file)).extracting(GuestVolume::name).containsExactly("now", "next", "former");
    }
}

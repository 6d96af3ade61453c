package org.quorate.pmxcfs.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.config.cmap.CmapValue;

class MemberConfigVersionsTest {
    private final MemberConfigVersions versions = new MemberConfigVersions();

    private void set(String key, CmapValue value) {
        versions.onKey(MemberConfigVersions.PREFIX + key, Optional.of(value));
    }

    @Test
    void onlyPresentMembersCount() {
        set("1.config_version", CmapValue.u64(4));
        set("2.config_version", CmapValue.u64(7));
        assertThat(versions.newest()).isZero();
        versions.onMembers(List.of(1, 2, 3));
        assertThat(versions.newest()).isEqualTo(7);
        versions.onMembers(List.of(1, 3));
        assertThat(versions.newest()).isEqualTo(4);
    }

    @Test
    void nodeIdsAndVersionsAreUnsigned() {
        versions.onMembers(List.of(1, -1));
        set("1.config_version", CmapValue.u64(4));
        set("4294967295.config_version", CmapValue.u64(-2));
        assertThat(versions.newest()).isEqualTo(-2);
    }

    @Test
    void otherKeysOtherTypesAndDeletedKeysAreNoVersion() {
        versions.onMembers(List.of(1, 2));
        set("1.join_count", CmapValue.u64(9));
        set("1.config_version", CmapValue.string("9"));
        set("2.config_version", CmapValue.u64(9));
        versions.onKey(MemberConfigVersions.PREFIX + "2.config_version", Optional.empty());
        assertThat(versions.newest()).isZero();
    }
}

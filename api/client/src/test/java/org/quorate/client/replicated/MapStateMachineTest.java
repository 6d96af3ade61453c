package org.quorate.client.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.client.FencingToken;
import org.quorate.client.Member;

class MapStateMachineTest {
    private final MapStateMachine machine = new MapStateMachine((key, value) -> {});

    private static FencingToken version(int epoch) {
        return new FencingToken(4, epoch);
    }

    private static void put(MapStateMachine to, int value, int epoch) {
        byte[] operation =
                MapStateMachine.operation("a", MapStateMachine.Condition.ANY, null, new byte[] {(byte) value});
        assertThat(to.apply(new MemberIncarnation(new Member(1, 1), 1), operation, version(epoch)))
                .isEqualTo(ReplicatedStateMachine.DONE);
    }

    private static byte[] snapshot(MapStateMachine of) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        of.write(new DataOutputStream(bytes));
        return bytes.toByteArray();
    }

    private void read(byte[] snapshot) throws IOException {
        machine.read(new DataInputStream(new ByteArrayInputStream(snapshot)));
    }

    @Test
    void aSnapshotNeitherShowsWhatIsUnconfirmedNorTakesBackWhatWasShown() throws IOException {
        MapStateMachine provider = new MapStateMachine((key, value) -> {});
        for (int value = 1; value <= 3; value++) {
            put(provider, value, value);
        }
        provider.confirm(version(1));
        put(machine, 2, 2);
        machine.confirm(version(2));

        read(snapshot(provider));
        machine.begin(List.of(), version(4));
        assertThat(machine.get("a")).containsExactly(2);
        machine.confirm(version(4));
        assertThat(machine.get("a")).containsExactly(3);
    }
}

package org.quorate.ha.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.StatusVersion;

class LeaseCodecTest {
    private static final Heartbeat.Stamp FIRST = new Heartbeat.Stamp(-2, 0x11);
    private static final Heartbeat.Stamp SECOND = new Heartbeat.Stamp(3, 0x12);
    private static final StatusVersion VERSION = new StatusVersion(0x31, 0x32);
    private static final String VERSION_BYTES = "0000000000000031 0000000000000032";
    private static final String STAMP_1 = "fffffffffffffffe 0000000000000011";
    private static final String STAMP_2 = "0000000000000003 0000000000000012";
    private static final List<GuardedService> SERVICES =
            List.of(new GuardedService("vm:1", 7, OnIsolation.FREEZE, 2, true));
    private static final String SERVICE_BYTES = "00000001 0004 766d3a31 0000000000000007 0006 465245455a45 00000002 01";
    private static final String STATUS_BYTES =
            "01 14 01 0000000000000021 0004 49444c45 00 0003 313d32 01 0000000000000022 0000000000000023"
                    + "0000000000000024 00000001 00000002 00000001 00000003 00000001 00000004 0000000000000005";
    private static final String HANDOVER_BYTES =
            "01 1e 0007 52554e4e494e47" + SERVICE_BYTES + "0000000000000021 0000000000000022 01 0a 09";

    /** A message and its bytes in version 1. Guards of other releases read these bytes, so they must never change. */
    record Golden(Object message, String hex) {
        byte[] bytes() {
            return HexFormat.of().parseHex(hex.replace(" ", ""));
        }
    }

    static Stream<Golden> version1() {
        Roster roster = new Roster(List.of(new Roster.Member(1, "a", 2, List.of("::1"))), 3, 0x20);
        return Stream.of(
                new Golden(
                        new Heartbeat.Request(1, FIRST, 0x21, true, SECOND, StatusVersion.NONE),
                        "01 01 00000001" + STAMP_1 + "0000000000000021 01" + STAMP_2),
                new Golden(new GuardRequest.Query(), "01 0a"),
                new Golden(
                        new GuardRequest.Configure(new GuardConfig(1, roster, 20, 5413, "k", true), false),
                        "01 0b 00000001 00000001 00000001 0001 61 0000000000000002 00000001 0003 3a3a31"
                                + "0000000000000003 0000000000000020 00000014 1525 0001 6b 01 00000000 00"),
                new Golden(new GuardRequest.Acquire(), "01 0c"),
                new Golden(new GuardRequest.Extend(0x21), "01 0d 0000000000000021"),
                new Golden(new GuardRequest.Run(SERVICES, 0x21), "01 0e" + SERVICE_BYTES + "0000000000000021"),
                new Golden(new GuardRequest.Update(SERVICES), "01 0f" + SERVICE_BYTES),
                new Golden(new GuardRequest.Release(SERVICES), "01 10" + SERVICE_BYTES));
    }

    private static GuardStatus status(GuardStatus.Peers peers) {
        return new GuardStatus(
                true,
                0x21,
                GuardStatus.Phase.IDLE,
                false,
                "1=2",
                true,
                0x22,
                0x23,
                0x24,
                new TreeSet<>(List.of(2)),
                new TreeSet<>(List.of(3)),
                new TreeMap<>(Map.of(4, 5L)),
                peers);
    }

    /** These have appended fields. */
    static Stream<Golden> addenda() {
        return Stream.of(
                new Golden(
                        new Heartbeat.Reply(
                                2,
                                SECOND,
                                FIRST,
                                0x21,
                                new TreeMap<>(),
                                new Heartbeat.News(VERSION, true, false, true)),
                        "01 02 00000002" + STAMP_2 + STAMP_1 + "0000000000000021 00000000 02" + VERSION_BYTES
                                + "01 00 01"),
                new Golden(
                        new Heartbeat.Request(1, FIRST, 0x21, true, SECOND, VERSION),
                        "01 01 00000001" + STAMP_1 + "0000000000000021 01" + STAMP_2 + "02" + VERSION_BYTES),
                new Golden(new GuardRequest.Query(VERSION), "01 0a 02" + VERSION_BYTES),
                new Golden(
                        new GuardRequest.Progress(true, List.of("vm:1"), List.of(2)),
                        "01 0a 03 01 00000001 0004 766d3a31 00000001 00000002"),
                new Golden(
                        status(new GuardStatus.Peers(
                                VERSION,
                                Set.of(6),
                                Set.of(7),
                                Set.of(8),
                                new TreeMap<>(Map.of(9, 10L)),
                                new TreeMap<>())),
                        STATUS_BYTES + "02" + VERSION_BYTES + "00000001 00000006 00000001 00000007 00000001 00000008"
                                + "00000001 00000009 000000000000000a"),
                new Golden(
                        new GuardHandover(
                                GuardStatus.Phase.RUNNING,
                                SERVICES,
                                0x21,
                                0x22,
                                new WatchdogTimeouts(1, 10, 9),
                                0x23,
                                VERSION,
                                Optional.of(new GuardRequest.Progress(true, List.of(), List.of())),
                                new TreeMap<>(Map.of(9, 10L))),
                        HANDOVER_BYTES + "02 0000000000000023" + VERSION_BYTES + "03 01 00000000 00000000"
                                + "00000001 00000009 000000000000000a"),
                new Golden(
                        status(new GuardStatus.Peers(
                                VERSION, Set.of(), Set.of(), Set.of(), new TreeMap<>(), new TreeMap<>(Map.of(4, 11L)))),
                        STATUS_BYTES + "02" + VERSION_BYTES + "00000000 00000000 00000000 00000000"
                                + "02 00000001 00000004 000000000000000b"),
                new Golden(new GuardRequest.Discard(), "01 10 00000000 04"),
                new Golden(
                        new GuardRequest.Update(List.of(SERVICES.getFirst().with(OnIsolation.AUTO))),
                        "01 0f 00000001 0004 766d3a31 0000000000000007 0004 4b494c4c 00000002 01 05 01"));
    }

    private static byte[] encode(Object message) {
        return switch (message) {
            case Heartbeat heartbeat -> LeaseCodec.encode(heartbeat);
            case GuardRequest request -> LeaseCodec.encode(request);
            case GuardStatus status -> LeaseCodec.encode(status);
            case GuardHandover handover -> LeaseCodec.encode(handover);
            default -> throw new IllegalArgumentException("no message: " + message);
        };
    }

    /** Returns what all four decoders make of the bytes. */
    private static List<Object> decode(byte[] bytes) {
        return Stream.<Optional<?>>of(
                        LeaseCodec.heartbeat(bytes),
                        LeaseCodec.request(bytes),
                        LeaseCodec.status(bytes),
                        LeaseCodec.handover(bytes))
                .<Object>flatMap(Optional::stream)
                .toList();
    }

    @ParameterizedTest
    @MethodSource({"version1", "addenda"})
    void version1KeepsItsBytes(Golden golden) {
        assertThat(encode(golden.message())).isEqualTo(golden.bytes());
        assertThat(decode(golden.bytes())).containsExactly(golden.message());
    }

    @ParameterizedTest
    @MethodSource({"version1", "addenda"})
    void appendedFieldsAreIgnored(Golden golden) {
        assertThat(decode(Arrays.copyOf(golden.bytes(), golden.bytes().length + 9)))
                .containsExactly(golden.message());
    }

    @ParameterizedTest
    @MethodSource("version1")
    void aTruncatedMessageAndAnotherVersionAreRefused(Golden golden) {
        byte[] bytes = golden.bytes();
        for (int length = 0; length < bytes.length; length++) {
            assertThat(decode(Arrays.copyOf(bytes, length))).isEmpty();
        }
        bytes[0] = 2;
        assertThat(decode(bytes)).isEmpty();
    }

    @Test
    void aNegativeTimeAndAnOverlongListAreRefused() {
        assertThat(decode(HexFormat.of().parseHex("010dffffffffffffffff"))).isEmpty();
        assertThat(decode(HexFormat.of().parseHex("010f7fffffff"))).isEmpty();
    }

    @Test
    void theReplyOfTheLargestClusterFitsIntoOneDatagram() {
        TreeMap<Integer, Long> expired = new TreeMap<>();
        for (int node = 1; node < Roster.MAX_MEMBERS; node++) {
            expired.put(node, 1L);
        }
        // This is the payload that every IPv6 link carries without fragments.
        assertThat(encode(new Heartbeat.Reply(
                        0, FIRST, SECOND, 1, expired, new Heartbeat.News(VERSION, true, true, true))))
                .hasSizeLessThanOrEqualTo(1232);
    }

    @Test
    void randomMessagesSurviveTheRoundTrip() {
        RandomMessages random = new RandomMessages();
        for (int i = 0; i < 1_000; i++) {
            Object message = random.next();
            assertThat(decode(encode(message))).as("%s", random).containsExactly(message);
        }
    }

    @Test
    void damagedBytesAreRefusedOrReadAsAMessageThatSurvivesTheRoundTrip() {
        RandomMessages random = new RandomMessages();
        int accepted = 0;
        for (int i = 0; i < 3_000; i++) {
            for (Object message : decode(random.damage(encode(random.next())))) {
                assertThat(decode(encode(message))).as("%s", random).containsExactly(message);
                accepted++;
            }
        }
        assertThat(accepted).as("%s", random).isBetween(100, 2_900);
    }
}

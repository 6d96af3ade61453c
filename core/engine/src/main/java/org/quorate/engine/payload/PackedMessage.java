package org.quorate.engine.payload;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.quorate.base.wire.Endian;
import org.quorate.services.cpg.CpgPayload;
import org.quorate.services.framework.ServiceHeader;
import org.quorate.services.framework.ServiceId;
import org.quorate.totem.PackedMessageLayout;
import org.quorate.totem.TotemGroup;

/** One service message, which spans one or more packets (spec 20 §7.2, spec 30 §1.3). */
final class PackedMessage {
    private record Piece(PackedMessagesPacket packet, int part) {}

    private static final int PLOAD_DATA = 1;

    /** The fragment number under which the message continues. */
    int lastFragment;

    private final List<Piece> pieces = new ArrayList<>(1);
    private final byte[] head = new byte[PackedMessagesPacket.HEAD_BYTES];
    private int length;

    void add(PackedMessagesPacket packet, int part) {
        byte[] begins = packet.head(part);
        if (length < head.length) {
            System.arraycopy(begins, 0, head, length, Math.min(begins.length, head.length - length));
        }
        length += packet.length(part);
        pieces.add(new Piece(packet, part));
    }

    void blankAll() {
        blankFrom(0);
    }

    private int firstPieceLength() {
        return pieces.getFirst().packet().length(pieces.getFirst().part());
    }

    private void blankFrom(int begin) {
        int at = 0;
        for (Piece piece : pieces) {
            int size = piece.packet().length(piece.part());
            if (begin < at + size) {
                piece.packet().blank(piece.part(), Math.max(0, begin - at));
            }
            at += size;
        }
    }

    /** Zeroes the application payload of the message, which must be complete. */
    void blankPayload(Endian order) {
        byte[] start = length < head.length ? Arrays.copyOf(head, length) : head;
        int count = start.length < PackedMessageLayout.GROUP_COUNT_BYTES ? 0 : order.getU16(start, 0);
        int at = PackedMessageLayout.GROUP_COUNT_BYTES + 2 * count;
        if (count == 0 || count > PackedMessageLayout.MAX_GROUPS || at > start.length) {
            blankAll();
            return;
        }
        boolean services = false;
        boolean sync = false;
        for (int i = 0; i < count; i++) {
            int nameLength = order.getU16(start, PackedMessageLayout.GROUP_COUNT_BYTES + 2 * i);
            if (nameLength > start.length - at) {
                blankAll();
                return;
            }
            services |= PackedMessageLayout.isName(TotemGroup.SERVICES, start, at, nameLength);
            sync |= PackedMessageLayout.isName(TotemGroup.SYNC, start, at, nameLength);
            at += nameLength;
        }
        if (start.length - at < ServiceHeader.BYTES || !(services || sync)) {
            blankFrom(Math.min(at, firstPieceLength()));
        } else {
            int kept = services ? kept(ServiceHeader.id(order, start, at), start, at, length - at) : Integer.MAX_VALUE;
            boolean whole = pieces.size() == 1 || ServiceHeader.claimedSize(order, start, at) == length - at;
            if (!whole) {
                // Fragment numbers repeat, so the end of another message may have taken the place of the rest of these
                // headers.
                blankFrom(firstPieceLength());
            }
            if (kept < length - at) {
                blankFrom(at + kept);
            } else if (!whole) {
                blankFrom(at + ServiceHeader.BYTES);
            }
        }
    }

    /** Returns how many bytes of a message belong to the service itself and are not application payload. */
    private static int kept(int id, byte[] start, int at, int size) {
        ServiceId service = ServiceId.ofNumber(id >>> 16);
        int function = id & 0xFFFF;
        if (service == null || function >= service.messageFunctions()) {
            return ServiceHeader.BYTES;
        }
        return switch (service) {
            case CPG -> {
                int begin = CpgPayload.begin(function);
                if (begin <= size) {
                    yield begin + CpgPayload.inspectedBytes(start, at + begin, size - begin);
                }
                yield begin == CpgPayload.NONE ? begin : ServiceHeader.BYTES;
            }
            case PLOAD -> function == PLOAD_DATA ? ServiceHeader.BYTES : Integer.MAX_VALUE;
            default -> Integer.MAX_VALUE;
        };
    }
}

package org.quorate.daemon.control;

import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.quorate.base.IpAddress;
import org.quorate.services.report.QuorumtoolReport;

/** Formats a quorum status as corosync-quorumtool does (spec 50 §15). */
public final class QuorumtoolFormatter {
    private final Style style;
    private final NodeNames names;

    /** The sort order of the membership table. */
    public enum Order {
        ADDRESS,
        NAME,
        NODE_ID
    }

    /**
     * The display options.
     *
     * @param addresses {@code -i}: show addresses instead of names
     * @param allAddresses {@code -a}: also show the addresses of the other links
     * @param deviceColumn {@code -p}: show the Qdevice column even without a quorum device
     * @param hexadecimal {@code -H}: show node IDs in hexadecimal
     */
    public record Style(
            boolean addresses, boolean allAddresses, boolean deviceColumn, boolean hexadecimal, Order order) {
        public static final Style DEFAULT = new Style(false, false, false, false, Order.ADDRESS);
    }

    /** Finds a name for a node that has none in the node list. */
    @FunctionalInterface
    public interface NodeNames {
        /** Returns the name for a numeric address, or the address itself if it has none. */
        String nameOf(String address);
    }

    public QuorumtoolFormatter(Style style, NodeNames names) {
        this.style = style;
        this.names = names;
    }

    /** Returns the output of {@code -s}, which requires votequorum. */
    public String status(QuorumStatus status, ZonedDateTime now) {
        return status(status, ctime(now));
    }

    String status(QuorumStatus status, String date) {
        if (status.votes() == null) {
            throw new IllegalArgumentException("no votes without a quorum provider");
        }
        return report(status, date).text();
    }

    /** Returns the output of {@code -l}: an empty line and the table. */
    public String membership(QuorumStatus status) {
        return report(status, "").membership();
    }

    private QuorumtoolReport report(QuorumStatus status, String date) {
        return new QuorumtoolReport(
                date,
                String.valueOf(status.provider()),
                status.nodeId(),
                status.ringId(),
                status.quorate(),
                status.votes(),
                sorted(status.members()).stream().map(this::row).toList(),
                new QuorumtoolReport.Options(style.hexadecimal(), style.deviceColumn()));
    }

    private QuorumtoolReport.Row row(QuorumStatus.Member member) {
        Set<QuorumStatus.QdeviceFlag> flags = member.qdevice();
        QuorumtoolReport.QdeviceState qdevice = new QuorumtoolReport.QdeviceState(
                flags.contains(QuorumStatus.QdeviceFlag.REGISTERED),
                flags.contains(QuorumStatus.QdeviceFlag.ALIVE),
                flags.contains(QuorumStatus.QdeviceFlag.CAST_VOTE),
                flags.contains(QuorumStatus.QdeviceFlag.MASTER_WINS));
        return new QuorumtoolReport.Row(member.nodeId(), member.votes(), qdevice, name(member));
    }

    /** Formats a time like C's ctime. A formatter would first have to load locale data. */
    private static String ctime(ZonedDateTime time) {
        return shortName(time.getDayOfWeek())
                + ' '
                + shortName(time.getMonth())
                + ' '
                + padded(" ", time.getDayOfMonth())
                + ' '
                + padded("0", time.getHour())
                + ':'
                + padded("0", time.getMinute())
                + ':'
                + padded("0", time.getSecond())
                + ' '
                + time.getYear();
    }

    private static String shortName(Enum<?> dayOrMonth) {
        return dayOrMonth.name().charAt(0) + dayOrMonth.name().substring(1, 3).toLowerCase(Locale.ROOT);
    }

    private static String padded(String pad, int number) {
        return (number < 10 ? pad : "") + number;
    }

    private String name(QuorumStatus.Member member) {
        String first = member.addresses().isEmpty() ? "" : member.addresses().getFirst();
        String configured = member.name();
        String name;
        if (style.addresses()) {
            name = first;
        } else {
            name = configured != null ? configured : names.nameOf(first);
        }
        if (!style.allAddresses() || member.addresses().size() < 2) {
            return name;
        }
        return name + ", "
                + String.join(
                        ", ", member.addresses().subList(1, member.addresses().size()));
    }

    private List<QuorumStatus.Member> sorted(List<QuorumStatus.Member> members) {
        List<QuorumStatus.Member> rows = new ArrayList<>(members);
        Comparator<QuorumStatus.Member> byId = (a, b) -> Integer.compareUnsigned(a.nodeId(), b.nodeId());
        Comparator<QuorumStatus.Member> chosen = switch (style.order()) {
            case NODE_ID -> byId;
            case NAME -> (a, b) -> name(a).compareTo(name(b));
            case ADDRESS -> (a, b) -> firstAddress(a).compareTo(firstAddress(b));
        };
        // This sorts twice, because the lambdas in Comparator's own methods are not in the AOT cache and would add
        // milliseconds to a tool's startup.
        rows.sort(byId);
        rows.sort(chosen);
        return rows;
    }

    private static IpAddress firstAddress(QuorumStatus.Member member) {
        IpAddress address = member.addresses().isEmpty()
                ? null
                : IpAddress.parse(member.addresses().getFirst());
        return address == null ? IpAddress.of("0.0.0.0") : address;
    }
}

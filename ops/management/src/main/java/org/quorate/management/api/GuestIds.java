package org.quorate.management.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.management.OperationException;
import org.quorate.management.ParameterFormat;
import org.quorate.management.ParameterSchema;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.host.DatacenterSetting;
import org.quorate.management.host.EtcPve;
import org.quorate.management.spi.FileAccess;

/** Finds the lowest guest id that {@code next-id} allows (spec 70 §3.7). */
final class GuestIds {
    private static final Path USED = EtcPve.ROOT.resolve("virtual-guest/used-guest-ids");
    private static final ParameterFormat BOUND = ParameterFormat.integer(0, 9_999_999_999L);
    private static final DatacenterSetting NEXT_ID = new DatacenterSetting(
            "next-id",
            ParameterSchema.NONE
                    .optional("lower", BOUND)
                    .optional("upper", BOUND)
                    .flag("unique")
                    .flag("enforce"));

    private GuestIds() {}

    static long next(FileAccess files, JsonNode guests) throws IOException {
        ValidatedParameters setting = NEXT_ID.read(files);
        SortedMap<Long, Long> taken = ranges(setting.isOn("unique") ? files.text(USED) : "");
        guests.forEach(guest ->
                taken.merge(guest.path("vmid").asLong(), guest.path("vmid").asLong(), Math::max));
        long lower = setting.longNumber("lower", 100);
        long upper = setting.longNumber("upper", 1_000_000);
        long id = lower;
        for (Map.Entry<Long, Long> range : taken.entrySet()) {
            if (range.getKey() <= id) {
                id = Math.max(id, range.getValue() + 1);
            }
        }
        if (id >= upper) {
            throw new OperationException("no guest id from " + lower + " to " + (upper - 1)
                    + " is free; widen 'next-id' in /etc/pve/datacenter.cfg");
        }
        return id;
    }

    /** Returns the last id of each range by its first. */
    private static SortedMap<Long, Long> ranges(String text) throws OperationException {
        SortedMap<Long, Long> ranges = new TreeMap<>();
        for (String line : text.lines()
                .map(String::strip)
                .filter(line -> !line.matches("(#.*)?"))
                .toList()) {
            List<Long> ends = line.matches("[0-9]{1,18}(-[0-9]{1,18})?")
                    ? Stream.of(line.split("-")).map(Long::valueOf).toList()
                    : List.of();
            if (ends.isEmpty() || ends.getFirst() > ends.getLast()) {
                throw new OperationException(USED + " has the line '" + line + "'; change it to ID or FIRST-LAST");
            }
            ranges.merge(ends.getFirst(), ends.getLast(), Math::max);
        }
        return ranges;
    }
}

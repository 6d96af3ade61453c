package org.quorate.engine.recording;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.engine.NodeInput;

/**
 * One input of a recording.
 *
 * @param number the position in the recording; input 0 is the start
 * @param nanos the time on the node's clock
 * @param digest the checksum of all outputs up to the end of this input
 */
public record RecordedInput(long number, long nanos, NodeInput input, List<RecordedDetail> circumstances, int digest) {
    public RecordedInput {
        circumstances = List.copyOf(circumstances);
    }

    /** Returns the log lines of level notice and above, and the events for subscribers, in order. */
    public List<String> notes() {
        return circumstances.stream()
                .flatMap(recordedDetail -> switch (recordedDetail) {
                    case RecordedDetail.Logged logged ->
                        Stream.of(logged.level().word() + ": " + logged.text());
                    case RecordedDetail.EventEmitted eventEmitted -> Stream.of(eventEmitted.text());
                    default -> Stream.<String>empty();
                })
                .toList();
    }
}

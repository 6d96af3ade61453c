package org.quorate.engine.recording;

/**
 * One recorded query to the host on which a configuration was read, with its answer.
 *
 * @param question the operation, such as {@code read} or {@code resolve}, and its argument
 * @param answer the encoded answer
 */
public record RecordedHostQuery(String question, byte[] answer) {
    void write(ByteSink out) {
        out.text(question);
        out.block(answer);
    }

    static RecordedHostQuery read(ByteSource in) throws DamagedRecordingException {
        return new RecordedHostQuery(in.text(), in.block());
    }
}

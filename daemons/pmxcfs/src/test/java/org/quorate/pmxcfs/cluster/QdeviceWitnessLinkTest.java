package org.quorate.pmxcfs.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.base.WitnessRecord;
import org.quorate.clusterfs.log.LogSink;

class QdeviceWitnessLinkTest {
    private final AtomicLong seconds = new AtomicLong();
    private final Path socket;
    private final QdeviceWitnessLink link;

    QdeviceWitnessLinkTest(@TempDir Path directory) {
        socket = directory.resolve("socket");
        link = new QdeviceWitnessLink(socket, Runnable::run, seconds::get, LogSink.NONE);
    }

    private CompletableFuture<Optional<WitnessRecord>> ask() {
        CompletableFuture<Optional<WitnessRecord>> answer = new CompletableFuture<>();
        link.ask(new WitnessRecord.Request(5, true, 9), answer::complete);
        return answer;
    }

    private Optional<WitnessRecord> answerWith(String text) throws IOException {
        try (ServerSocketChannel device =
                ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket))) {
            CompletableFuture<Optional<WitnessRecord>> answer = ask();
            try (SocketChannel client = device.accept()) {
                assertThat(Channels.newInputStream(client).readNBytes(14))
                        .asString(US_ASCII)
                        .isEqualTo("witness 5 1 9\n");
                client.write(ByteBuffer.wrap(text.getBytes(US_ASCII)));
            }
            return answer.join();
        } finally {
            Files.delete(socket);
        }
    }

    @Test
    void onlyAWholeAnswerCounts() throws IOException {
        assertThat(answerWith("OK\n7 6 0 9 1\n")).contains(new WitnessRecord(7, 6, 0, 9, true));
        assertThat(answerWith("Error\nUnknown command 'witness'\n")).contains(WitnessRecord.NONE);
        assertThat(answerWith("OK\nunreachable\n")).isEmpty();
        assertThat(answerWith("OK\n7 6 0 9 1")).isEmpty();
        assertThat(answerWith("")).isEmpty();
    }

    @Test
    void aSocketThatIsMissingForAMinuteMeansThatThereIsNoWitness() throws IOException {
        assertThat(ask().join()).isEmpty();
        seconds.set(59);
        assertThat(ask().join()).isEmpty();
        seconds.set(60);
        assertThat(ask().join()).contains(WitnessRecord.NONE);

        assertThat(answerWith("OK\nunreachable\n")).isEmpty();
        assertThat(ask().join()).isEmpty();
    }
}

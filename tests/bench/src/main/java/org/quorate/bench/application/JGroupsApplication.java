package org.quorate.bench.application;

import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import javax.crypto.spec.SecretKeySpec;
import org.jgroups.BytesMessage;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.jgroups.protocols.FRAG2;
import org.jgroups.protocols.SYM_ENCRYPT;
import org.jgroups.stack.ProtocolStack;
import org.quorate.system.CpgClient;

/**
 * A benchmark application that gets total order from JGroups. The member that joins first is the coordinator, and
 * therefore the sequencer.
 */
public final class JGroupsApplication implements Receiver {
    /**
     * The limit of bytes that have been sent but not yet delivered back. SEQUENCER buffers all of them, and nothing
     * else throttles a sender to protect the sequencer's queue. The limit is twice the credits of the stack's flow
     * control, so that this window does not set the pace.
     */
    private static final int WINDOW_BYTES = 4 << 20;

    /** The bytes of the window that a message uses in addition to its content, for headers and objects. */
    private static final int OVERHEAD_BYTES = 256;

    private static final int AES_BLOCK_BYTES = 16;

    private final LineProtocol lines = new LineProtocol();
    private final Semaphore window = new Semaphore(WINDOW_BYTES);
    private final JChannel channel;

    private JGroupsApplication(JChannel channel) {
        this.channel = channel;
    }

    /** Takes four arguments: a name, its own address, the coordinator's address, and the cipher as corosync.conf names it. */
    public static void main(String[] arguments) throws Exception {
        System.setProperty("java.net.preferIPv4Stack", "true");
        // Otherwise JGroups would use SLF4J, which has no provider here, and its warnings would be lost.
        System.setProperty("jgroups.use.jdk_logger", "true");
        System.setProperty("bench.address", arguments[1]);
        System.setProperty("bench.coordinator", arguments[2]);
        try (JChannel channel = new JChannel("org/quorate/bench/application/jgroups.xml")) {
            if (!arguments[3].equals("none")) {
                encrypt(channel, Integer.parseInt(arguments[3].substring("aes".length())));
            }
            JGroupsApplication application = new JGroupsApplication(channel);
            channel.name(arguments[0]).setReceiver(application);
            application.lines.serve(group -> {
                channel.connect(group);
                return application::send;
            });
        }
    }

    /**
     * Adds AES-CBC at the top of the stack, so that each message is encrypted only once. Below NAKACK2 the sequencer would encrypt it again,
     * and a flood stalls there for lack of credits. JGroups has no HMAC, so it does less work than knet.
     */
    private static void encrypt(JChannel channel, int keyBits) throws Exception {
        SYM_ENCRYPT encryption = new SYM_ENCRYPT().setSecretKey(new SecretKeySpec(new byte[keyBits / 8], "AES"));
        encryption.symAlgorithm("AES/CBC/PKCS5Padding");
        encryption.symIvLength(AES_BLOCK_BYTES);
        channel.getProtocolStack().insertProtocol(encryption, ProtocolStack.Position.ABOVE, FRAG2.class);
        encryption.init();
    }

    private void send(byte[] content) throws Exception {
        window.acquire(content.length + OVERHEAD_BYTES);
        // JGroups keeps the array; Quorate makes its copy inside.
        channel.send(new BytesMessage(null, content.clone()));
    }

    @Override
    public void receive(Message message) {
        lines.onMessage(message.getArray(), message.getOffset(), message.getLength());
        if (message.getSrc().equals(channel.getAddress())) {
            window.release(message.getLength() + OVERHEAD_BYTES);
        }
    }

    /** JGroups has no node ids and the harness only counts members, so their ranks stand in. */
    @Override
    public void viewAccepted(View view) {
        lines.onMembers(IntStream.rangeClosed(1, view.size())
                .mapToObj(rank -> new CpgClient.Member(rank, 0))
                .toList());
    }
}

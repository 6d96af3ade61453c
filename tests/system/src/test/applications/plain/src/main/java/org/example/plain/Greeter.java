package org.example.plain;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import org.quorate.client.Cluster;
import org.quorate.client.Group;
import org.quorate.client.GroupChange;
import org.quorate.client.GroupListener;
import org.quorate.client.GroupMessage;

/** Collects the greetings of all members of the group. */
public final class Greeter implements GroupListener {
    private final List<String> heard = new ArrayList<>();
    private final Group group;

    public Greeter(Cluster cluster) {
        group = cluster.join("greetings", this);
    }

    public void greet(String words) {
        group.send(words.getBytes(UTF_8));
    }

    public List<String> heard() {
        return heard;
    }

    @Override
    public void onMessage(GroupMessage message) {
        heard.add(new String(message.content(), UTF_8));
    }

    @Override
    public void onChange(GroupChange change) {}
}

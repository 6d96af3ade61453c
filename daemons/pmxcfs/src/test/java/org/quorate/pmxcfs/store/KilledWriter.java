package org.quorate.pmxcfs.store;

import java.nio.file.Path;
import java.util.concurrent.Executors;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.Tree;

/** A process that changes a tree and prints the number of each completed change, until it is killed. */
final class KilledWriter {
    static final WalBackedDatabase.Settings SETTINGS = new WalBackedDatabase.Settings(3, 20_000, 60_000);
    static final Stamp STAMP = new Stamp(1, 1795334209, 0);

    private KilledWriter() {}

    public static void main(String[] arguments) throws Exception {
        WalBackedDatabase database = WalBackedDatabase.open(Path.of(arguments[0], "config.db"), SETTINGS, LogSink.NONE);
        Tree tree = database.loadTree(STAMP);
        database.flushOn(Executors.newSingleThreadExecutor());
        RandomTreeChanges changes = new RandomTreeChanges(Long.parseLong(arguments[1]));
        Thread.ofPlatform().daemon().start(() -> {
            while (true) {
                boolean _ = database.sync();
            }
        });
        for (int i = 1; true; i++) {
            changes.change(tree);
            System.out.println(i);
            database.tick(i / 10);
        }
    }
}

package org.quorate.system;

/** The pmxcfs of a test machine. It works if files can be created in it. */
final class PmxcfsMachineService implements MachineService {
    private static final String CONF = "totem {\n  cluster_name: interop\n  config_version: 1\n}\n";

    private final PmxcfsNode files;

    PmxcfsMachineService(ClusterNode node) {
        files = new PmxcfsNode(node);
    }

    @Override
    public void start() {
        files.start(CONF);
    }

    @Override
    public void kill() {
        files.kill();
    }

    @Override
    public void stop() {
        int _ = files.stop();
    }

    @Override
    public void pause() {
        files.pause();
    }

    @Override
    public void resume() {
        files.resume();
    }

    @Override
    public boolean works(int nodes) {
        return files.isWritable()
                && files.lines(".members").stream()
                                .filter(line -> line.contains("\"online\": 1"))
                                .count()
                        == nodes;
    }

    @Override
    public String log() {
        return files.log();
    }

    @Override
    public String toString() {
        return files.toString();
    }

    void close() {
        files.close();
    }
}

package org.quorate.management.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.quorate.ha.config.FenceDevice;
import org.quorate.host.FenceAgent;
import org.quorate.host.SharedStorageScan;
import org.quorate.management.spi.HaAgents;

/** The resource agents and fence agents of this machine. */
public final class LinuxHaAgents implements HaAgents {
    @Override
    public boolean isExecutable(Path program) {
        return Files.isRegularFile(program) && Files.isExecutable(program);
    }

    @Override
    public Optional<String> objectionTo(Path fenceAgent) throws IOException {
        return FenceAgent.objectionTo(fenceAgent);
    }

    @Override
    public boolean isOn(FenceDevice device) throws IOException {
        return new FenceAgent(FenceAgent.DIRECTORY.resolve(device.agent()), device.parameters()).isOn();
    }

    @Override
    public Optional<String> sharedStorageOf(String sid) throws IOException {
        return Optional.ofNullable(new SharedStorageScan().find(Set.of(sid)).get(sid));
    }
}

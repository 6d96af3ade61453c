package org.quorate.management.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.ha.config.FenceDevice;
import org.quorate.host.FenceAgent;
import org.quorate.management.spi.HaAgents;

/** The resource agents and fence agents of this machine. */
public final class LinuxHaAgents implements HaAgents {
    @Override
    public boolean isExecutable(Path program) {
        return Files.isRegularFile(program) && Files.isExecutable(program);
    }

    @Override
    public boolean isOn(FenceDevice device) throws IOException {
        return new FenceAgent(FenceAgent.DIRECTORY.resolve(device.agent()), device.parameters()).isOn();
    }
}

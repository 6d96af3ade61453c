package org.quorate.management.ha;

import java.io.IOException;
import java.util.Optional;
import org.quorate.ha.HaException;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.config.ServiceOptions;
import org.quorate.management.ValidatedParameters;

/** Refuses {@code on-isolation freeze} for a service on shared storage, to which the kernel could write after a takeover. */
record PauseStorageCheck(HaFiles files, HaHost host) {
    static final String OVERRIDE = "storage-is-fenced";

    void check(String sid, ValidatedParameters parameters) {
        if (!parameters.text(ServiceOptions.ON_ISOLATION).strip().equals(OnIsolation.FREEZE.word())
                || parameters.isOn(OVERRIDE)) {
            return;
        }
        configured(sid).or(() -> openHere(sid)).ifPresent(storage -> {
            throw new HaException(
                    "'" + sid + "' cannot have on-isolation freeze, because it uses the shared storage " + storage
                            + ", where its cached writes could arrive after a takeover. Use on-isolation auto, or pass --"
                            + OVERRIDE
                            + " if the storage rejects the writes of a former instance");
        });
    }

    private Optional<String> configured(String sid) {
        return GuestDisk.sharedOf(sid, files, host).stream()
                .filter(GuestDisk::isWritable)
                .map(GuestDisk::storage)
                .findFirst();
    }

    private Optional<String> openHere(String sid) {
        try {
            return host.agents().sharedStorageOf(sid);
        } catch (IOException e) {
            throw new HaException("cannot find out whether '" + sid + "' uses shared storage - " + e, e);
        }
    }
}

package org.quorate.cli;

import java.util.List;
import org.quorate.cli.pvecm.Pvecm;

/**
 * The entry point of {@code pvecm}. It is in this package so that it can give {@link Pvecm} access to
 * {@code quorumtool}.
 */
public final class PvecmMain {
    private PvecmMain() {}

    public static void main(String[] arguments) {
        Main.prepareProcess();
        System.exit(new Pvecm(Main::execute).run(List.of(arguments)));
    }
}

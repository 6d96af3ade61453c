package org.quorate.cli;

import java.util.List;
import org.quorate.cli.pvecm.Pvecm;

/** The process {@code pvecm}. It is here to lend that command {@code quorumtool}. */
public final class PvecmMain {
    private PvecmMain() {}

    public static void main(String[] arguments) {
        Main.prepareProcess();
        System.exit(new Pvecm(Main::execute).run(List.of(arguments)));
    }
}

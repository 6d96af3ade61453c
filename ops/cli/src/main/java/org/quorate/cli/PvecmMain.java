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
        List<String> line = List.of(arguments);
        int status = run(line);
        if (Pvecm.isPlainQuery(line)) {
            Main.halt(status);
        }
        System.exit(status);
    }

    static int run(List<String> line) {
        return new Pvecm(Main::execute).run(line);
    }
}

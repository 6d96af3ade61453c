package org.quorate.bench;

import java.util.stream.Stream;
import org.quorate.system.Cluster;
import org.quorate.system.Kind;
import org.quorate.system.RingSettings;

/** One turn of one contender with one crypto setting, and where its figures go. */
record Trial(Options options, Contender contender, Options.Crypto crypto, Results results) {

    /** Default timeouts. */
    RingSettings settings() {
        RingSettings settings = RingSettings.defaults().withCrypto("nss", crypto.cipher, crypto.hash);
        return contender.program() == Contender.Program.UNRECORDED_DAEMON ? settings.withoutRecording() : settings;
    }

    /** The contender's nodes, not started. */
    Cluster cluster(RingSettings settings) {
        return Cluster.of("bench", settings, contender.kinds().toArray(Kind[]::new));
    }

    /** Whether any of these rows is asked for. */
    boolean wants(Row... rows) {
        return Stream.of(rows).anyMatch(options.rows()::contains);
    }

    void put(String what, double value) {
        results.add(crypto, what, contender, value);
    }

    void putWorst(String what, double value) {
        results.addWorst(crypto, what, contender, value);
    }
}

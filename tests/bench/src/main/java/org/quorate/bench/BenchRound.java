package org.quorate.bench;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.quorate.system.Cluster;
import org.quorate.system.NodeImplementation;
import org.quorate.system.QuorateBuild;
import org.quorate.system.RingSettings;

/** One round of one contender with one crypto setting, and the table that collects its results. */
record BenchRound(
        BenchOptions options,
        int number,
        BenchCandidate contender,
        BenchOptions.Crypto crypto,
        BenchResultTable results) {

    /** Shows that this round begins, and returns it. */
    BenchRound announced() {
        System.err.printf("round %d of %d, %s, %s%n", number, options.rounds(), crypto, contender.heading());
        return this;
    }

    /** Returns the ring's settings, with default timeouts. */
    RingSettings settings() {
        RingSettings settings = RingSettings.defaults().withCrypto("nss", crypto.cipher, crypto.hash);
        return contender.program() == BenchCandidate.Program.UNRECORDED_DAEMON ? settings.withoutRecording() : settings;
    }

    /** Returns a cluster of the contender's nodes, which are not started yet. */
    Cluster cluster(RingSettings settings) {
        return cluster("bench", settings);
    }

    /** @param name the directory of the ring's files */
    Cluster cluster(String name, RingSettings settings) {
        Cluster cluster = Cluster.of(name, settings, contender.kinds().toArray(NodeImplementation[]::new));
        cluster.quorateNodes().forEach(node -> node.use(build()));
        return cluster;
    }

    /** Returns the build that the contender's Quorate nodes run. */
    QuorateBuild build() {
        return contender.isBaseline()
                ? QuorateBuild.launchedBy(options.baseline().orElseThrow())
                : QuorateBuild.CURRENT;
    }

    /** Returns the package that the contender's machines install. */
    Path debianPackage() {
        return (contender.isBaseline() ? options.baselinePackage() : options.debianPackage()).orElseThrow();
    }

    /** Returns whether any of these rows is selected. */
    boolean wants(BenchMeasurement... rows) {
        return Stream.of(rows).anyMatch(options.rows()::contains);
    }

    void put(String what, double value) {
        results.add(crypto, what, contender, value);
    }

    void putWorst(String what, double value) {
        results.addWorst(crypto, what, contender, value);
    }
}

package org.quorate.bench;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.system.DeliveryVerifier;
import org.quorate.system.MessagePattern;

/**
 * The options of a benchmark run.
 *
 * @param rounds the number of rings of each kind for each crypto setting
 * @param floodMillis the length of one measurement
 * @param pings the number of round trips measured in each ring
 * @param sizes the message sizes of the floods, in bytes
 * @param kinds the kinds of ring, which are measured in alternation
 * @param controlSocket whether Quorate is driven through its control socket instead of libcpg
 * @param cuts the number of link cuts in each round, or empty for the default of each kind
 * @param lossPercents the percentages of datagrams that are dropped
 * @param lossMillis the length of one flood under loss
 * @param originalPmxcfs the program that runs on corosync nodes instead of Quorate's pmxcfs
 * @param debianPackage the package that the machines install
 */
record BenchOptions(
        BenchSuite suite,
        List<BenchMeasurement> rows,
        int nodes,
        int rounds,
        long floodMillis,
        int pings,
        List<Integer> sizes,
        List<Crypto> cryptos,
        List<BenchCandidate> kinds,
        boolean controlSocket,
        Optional<Integer> cuts,
        List<Integer> lossPercents,
        long lossMillis,
        Optional<Path> originalPmxcfs,
        Optional<Path> debianPackage) {

    static final String USAGE = """
            usage: tests/bench/run [--failures | --files | --idle | --node | --client-limit | --micro] [OPTION…]
              (none of them)    the speed of a healthy ring; rows start, idle, round-trip, throughput, memory
              --failures        link cuts, packet loss, and stopped, killed or unplugged nodes; rows cut, stop, kill, loss, cable, silence
              --files           the cluster file system; rows new, replaced, writers, read (these four: small), pieces,
                                fresh, lock, guests, large, many
              --idle            the CPU time and memory of idle daemons in their first and third minute
              --node            the CPU time and memory of all services on idle Debian machines, without and with HA; needs --package
              --client-limit    the highest rate of the libcpg client itself, compared with the rate in a ring
              --micro           codecs, crypto and reassembly, with JMH; takes only --seconds and --quick

              --rows LIST       only these rows
              --kinds LIST      one column each, with ratios to the first; default real,quorate
                                  real, quorate, unrecorded (Quorate without its flight recorder)
                                  1+2, 2+1, …: the numbers of corosync and Quorate nodes; or one letter per node, such as qcc
                                  for a healthy ring also embedded, jgroups, jgroups-sequencer: applications that embed a node
              --crypto LIST     none, aes256 (with sha256), aes128 (with sha1); default none,aes256
              --rounds N        rings of each kind and crypto setting, default 3; medians over them are printed
              --seconds S       length of one measurement, default 3; with --idle 60, with --node 20
              --quick           one round of one second each
              --sizes LIST      message sizes in bytes, default 64,1400,8192,61440,1048576; fewer for other tables
              --nodes N         3 to 16, default 3; for a healthy ring and --client-limit
              --pings N         round trips measured in each ring, default 2000
              --control         drive Quorate through its control socket's cpg stream instead of the libcpg client
              --cuts N          link cuts per round, half of them within 10 s of a start; default 10, with corosync 2
              --loss LIST       percentages of datagrams lost, default 1,5
              --loss-seconds S  length of each flood under loss, default as --seconds
              --original-pmxcfs FILE  with --files: corosync nodes run this pmxcfs
              --package FILE    with --node: the package that the machines install, from './quorate package'
            """;

    private static final Set<String> FLAGS =
            Set.of("--failures", "--files", "--idle", "--node", "--client-limit", "--micro", "--quick", "--control");
    private static final Set<String> WITH_VALUE = Set.of(
            "--rows",
            "--kinds",
            "--crypto",
            "--rounds",
            "--seconds",
            "--sizes",
            "--nodes",
            "--pings",
            "--cuts",
            "--loss",
            "--loss-seconds",
            "--original-pmxcfs",
            "--package");

    /** A crypto setting, named after its cipher. */
    enum Crypto {
        NONE("none", "none"),
        AES256("aes256", "sha256"),
        AES128("aes128", "sha1");

        final String cipher;
        final String hash;

        Crypto(String cipher, String hash) {
            this.cipher = cipher;
            this.hash = hash;
        }

        static Crypto named(String word) {
            return Stream.of(values())
                    .filter(crypto -> crypto.cipher.equals(word))
                    .findAny()
                    .orElseThrow(() -> new IllegalArgumentException(
                            "--crypto: '" + word + "' is not one of none, aes256, aes128"));
        }
    }

    static BenchOptions parse(String... words) {
        BenchArgumentParser arguments = new BenchArgumentParser(words, FLAGS, WITH_VALUE);
        BenchSuite suite = suite(arguments);
        boolean quick = arguments.has("--quick");
        int nodes = arguments.number("--nodes", 3, 16).orElse(3);
        long floodMillis = arguments.millis("--seconds").orElse(quick ? 1000L : suite.defaultMillis());
        List<BenchCandidate> kinds = kinds(arguments, suite, nodes);
        return new BenchOptions(
                suite,
                arguments
                        .list("--rows", word -> BenchMeasurement.named(word, suite))
                        .map(named -> named.stream().flatMap(List::stream).toList())
                        .orElse(BenchMeasurement.of(suite)),
                nodes,
                arguments.number("--rounds", 1, 1000).orElse(quick ? 1 : 3),
                floodMillis,
                arguments.number("--pings", 1, 100_000).orElse(quick ? 500 : 2000),
                arguments
                        .numbers("--sizes", MessagePattern.STAMP_BYTES, DeliveryVerifier.MAX_SIZE)
                        .orElse(suite.defaultSizes),
                arguments
                        .list("--crypto", Crypto::named)
                        .orElse(
                                suite == BenchSuite.NODE
                                        ? List.of(Crypto.AES256)
                                        : List.of(Crypto.NONE, Crypto.AES256)),
                kinds,
                arguments.has("--control"),
                arguments.number("--cuts", 1, 10_000),
                arguments.numbers("--loss", 1, 50).orElse(List.of(1, 5)),
                arguments.millis("--loss-seconds").orElse(floodMillis),
                arguments.text("--original-pmxcfs").map(file -> originalPmxcfs(file, kinds)),
                suite == BenchSuite.NODE ? Optional.of(debianPackage(arguments)) : Optional.empty());
    }

    private static BenchSuite suite(BenchArgumentParser arguments) {
        BenchSuite suite = Stream.of(BenchSuite.values())
                .filter(each -> arguments.has(each.option))
                .findFirst()
                .orElse(BenchSuite.RING);
        for (String option : arguments.given()) {
            if (!suite.takes(option)) {
                throw new IllegalArgumentException(option + " cannot be used with " + suite.title());
            }
        }
        return suite;
    }

    private static List<BenchCandidate> kinds(BenchArgumentParser arguments, BenchSuite suite, int nodes) {
        if (suite == BenchSuite.NODE) {
            return List.of(BenchCandidate.named("quorate", nodes));
        }
        return arguments
                .list("--kinds", word -> {
                    BenchCandidate benchCandidate = BenchCandidate.named(word, nodes);
                    if (suite != BenchSuite.RING && !benchCandidate.program().isDaemon()) {
                        throw new IllegalArgumentException(
                                "--kinds: " + word + " has no daemon, which " + suite.title() + " needs");
                    }
                    return benchCandidate;
                })
                .orElse(List.of(BenchCandidate.named("real", nodes), BenchCandidate.named("quorate", nodes)));
    }

    private static Path debianPackage(BenchArgumentParser arguments) {
        String file = arguments
                .text("--package")
                .orElseThrow(() ->
                        new IllegalArgumentException("--node needs --package FILE; './quorate package' makes one"));
        if (!Files.isRegularFile(Path.of(file))) {
            throw new IllegalArgumentException("--package: " + file + " is not a file");
        }
        return Path.of(file).toAbsolutePath();
    }

    private static Path originalPmxcfs(String file, List<BenchCandidate> kinds) {
        Path program = Path.of(file).toAbsolutePath();
        if (!Files.isRegularFile(program) || !Files.isExecutable(program)) {
            throw new IllegalArgumentException("--original-pmxcfs: " + file + " is not an executable file");
        }
        if (kinds.stream().noneMatch(BenchCandidate::hasCorosync)) {
            throw new IllegalArgumentException("--original-pmxcfs: no ring in --kinds has a corosync node");
        }
        return program;
    }
}

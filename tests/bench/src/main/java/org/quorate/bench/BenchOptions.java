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
 * @param nodes the sizes of the rings, in ascending order
 * @param rounds the number of rings of each kind for each crypto setting
 * @param floodMillis the length of one measurement
 * @param pings the number of round trips measured in each ring
 * @param sizes the message sizes of the floods, in bytes
 * @param kinds the kinds of ring in each size; those of one size are measured in alternation
 * @param controlSocket whether Quorate is driven through its control socket instead of libcpg
 * @param cuts the number of link cuts in each round, or empty for the default of each kind
 * @param lossPercents the percentages of datagrams that are dropped
 * @param lossMillis the length of one flood under loss
 * @param originalPmxcfs the program that runs on corosync nodes instead of Quorate's pmxcfs
 * @param debianPackage the package that the machines install
 * @param baseline the launcher of the kind {@code baseline}
 * @param baselinePackage the package of the kind {@code baseline}
 * @param plot the SVG file that shows the row {@code overwrite}
 */
record BenchOptions(
        BenchSuite suite,
        List<BenchMeasurement> rows,
        List<Integer> nodes,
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
        Optional<Path> debianPackage,
        Optional<Path> baseline,
        Optional<Path> baselinePackage,
        Optional<Path> plot) {

    static final String USAGE = """
            usage: tests/bench/run [--failures | --files | --idle | --node | --client-limit | --micro] [OPTION…]
              (none of them)    the speed of a healthy ring; rows start, idle, round-trip, throughput, memory
              --failures        link cuts, packet loss, and stopped, killed or unplugged nodes; rows cut, stop, kill, loss, cable, silence
              --files           the cluster file system; rows new, replaced, writers, read (these four: small), pieces,
                                overwrite, update, fresh, lock, guests, large, many
              --idle            the CPU time and memory of idle daemons in their first and third minute
              --node            the CPU time and memory of all services on idle Debian machines, without and with HA; needs --package
              --client-limit    the highest rate of the libcpg client itself, compared with the rate in a ring
              --micro           codecs, crypto and reassembly, with JMH; takes only --seconds and --quick

              --rows LIST       only these rows
              --kinds LIST      one column each, with ratios to the first; default real,quorate, or baseline,quorate with --baseline
                                  real, quorate, baseline, unrecorded (Quorate without its flight recorder)
                                  1+2, 2+1, …: the numbers of corosync and Quorate nodes; or one letter per node, such as qcc
                                  for a healthy ring also embedded, jgroups, jgroups-sequencer: applications that embed a node
              --crypto LIST     none, aes256 (with sha256), aes128 (with sha1); default none,aes256
              --rounds N        rings of each kind and crypto setting, default 3; medians over them are printed
              --seconds S       length of one measurement, default 3; with --idle 60, with --node 20
              --quick           one round of one second each
              --sizes LIST      message sizes in bytes, default 64,1400,8192,61440,1048576; fewer for other tables
              --nodes LIST      one table for each number from 3 to 32, default 3; for a healthy ring, --files and --client-limit
              --baseline FILE   the program 'quorate' of another build, which the kind baseline runs
              --plot FILE       with --files: draw the row overwrite over --nodes as SVG
              --pings N         round trips measured in each ring, default 2000
              --control         drive Quorate through its control socket's cpg stream instead of the libcpg client
              --cuts N          link cuts per round, half of them within 10 s of a start; default 10, with corosync 2
              --loss LIST       percentages of datagrams lost, default 1,5
              --loss-seconds S  length of each flood under loss, default as --seconds
              --original-pmxcfs FILE  with --files: corosync nodes run this pmxcfs
              --package FILE    with --node: the package that the machines install, from './quorate package'
              --baseline-package FILE  with --node: the package of another build to compare with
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
            "--package",
            "--baseline",
            "--baseline-package",
            "--plot");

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
        List<Integer> nodes = arguments.numbers("--nodes", 3, 32).orElse(List.of(3)).stream()
                .sorted()
                .toList();
        long floodMillis = arguments.millis("--seconds").orElse(quick ? 1000L : suite.defaultMillis());
        List<BenchCandidate> kinds = nodes.stream()
                .flatMap(size -> kinds(arguments, suite, size).stream())
                .toList();
        BenchOptions options = new BenchOptions(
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
                suite == BenchSuite.NODE ? Optional.of(debianPackage(arguments)) : Optional.empty(),
                baseline(arguments, suite, kinds),
                regularFile(arguments, "--baseline-package"),
                arguments.text("--plot").map(file -> Path.of(file).toAbsolutePath()));
        options.plot.ifPresent(options::checkPlot);
        return options;
    }

    /** The plot is drawn last, so a mistake would otherwise show only after minutes. */
    private void checkPlot(Path file) {
        if (!rows.contains(BenchMeasurement.OVERWRITE) || nodes.size() < 2 || cryptos.size() > 1) {
            throw new IllegalArgumentException(
                    "--plot needs the row overwrite, several numbers in --nodes, and one setting in --crypto");
        }
        if (Files.isDirectory(file) || !Files.isDirectory(file.resolveSibling("."))) {
            throw new IllegalArgumentException("--plot: " + file + " is not a file in an existing directory");
        }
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
        boolean hasBaseline = arguments.has("--baseline") || arguments.has("--baseline-package");
        if (suite == BenchSuite.NODE && !hasBaseline) {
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
                .orElse(List.of(
                        BenchCandidate.named(hasBaseline ? "baseline" : "real", nodes),
                        BenchCandidate.named("quorate", nodes)));
    }

    private static Optional<Path> baseline(
            BenchArgumentParser arguments, BenchSuite suite, List<BenchCandidate> kinds) {
        boolean isNeeded = suite != BenchSuite.NODE && kinds.stream().anyMatch(BenchCandidate::isBaseline);
        if (isNeeded != arguments.has("--baseline")) {
            throw new IllegalArgumentException(
                    isNeeded
                            ? "--kinds: baseline needs --baseline FILE"
                            : "--baseline: --kinds does not list baseline");
        }
        return arguments.text("--baseline").map(file -> executable("--baseline", file));
    }

    private static Path debianPackage(BenchArgumentParser arguments) {
        return regularFile(arguments, "--package")
                .orElseThrow(() ->
                        new IllegalArgumentException("--node needs --package FILE; './quorate package' makes one"));
    }

    private static Optional<Path> regularFile(BenchArgumentParser arguments, String option) {
        return arguments.text(option).map(file -> {
            if (!Files.isRegularFile(Path.of(file))) {
                throw new IllegalArgumentException(option + ": " + file + " is not a file");
            }
            return Path.of(file).toAbsolutePath();
        });
    }

    private static Path executable(String option, String file) {
        Path program = Path.of(file).toAbsolutePath();
        if (!Files.isRegularFile(program) || !Files.isExecutable(program)) {
            throw new IllegalArgumentException(option + ": " + file + " is not an executable file");
        }
        return program;
    }

    private static Path originalPmxcfs(String file, List<BenchCandidate> kinds) {
        Path program = executable("--original-pmxcfs", file);
        if (kinds.stream().noneMatch(BenchCandidate::hasCorosync)) {
            throw new IllegalArgumentException("--original-pmxcfs: no ring in --kinds has a corosync node");
        }
        return program;
    }
}

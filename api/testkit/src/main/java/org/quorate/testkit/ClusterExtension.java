package org.quorate.testkit;

import java.util.Optional;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.platform.commons.support.AnnotationSupport;
import org.quorate.base.RandomSource;

/** The JUnit extension that creates the cluster for a {@link ClusterTest}, and reports the seed if the test fails. */
public final class ClusterExtension implements ParameterResolver, TestExecutionExceptionHandler, AfterEachCallback {
    /** The system property that sets the seed for all cluster tests that do not specify one. */
    public static final String SEED_PROPERTY = "quorate.seed";

    private static final ExtensionContext.Namespace NAMESPACE =
            ExtensionContext.Namespace.create(ClusterExtension.class);
    private static final String CLUSTER = "cluster";

    /** Creates the extension. JUnit calls this constructor. */
    public ClusterExtension() {}

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == TestCluster.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        ClusterTest wanted = context.getTestMethod()
                .flatMap(method -> AnnotationSupport.findAnnotation(method, ClusterTest.class))
                .orElseThrow(() -> new IllegalStateException(
                        "a test with a TestCluster parameter must be annotated with @ClusterTest"));
        TestCluster made = TestCluster.ofNodes(wanted.nodes(), seed(wanted));
        context.getStore(NAMESPACE).put(CLUSTER, new ClusterHolder(made));
        made.awaitRing();
        return made;
    }

    private static long seed(ClusterTest wanted) {
        if (wanted.seed() != ClusterTest.FRESH) {
            return wanted.seed();
        }
        String given = System.getProperty(SEED_PROPERTY);
        return given != null ? Long.parseLong(given) : fresh();
    }

    private static long fresh() {
        return RandomSource.seeded(System.nanoTime()).nextLong() >>> 1;
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        made(context).ifPresent(cluster -> failure.addSuppressed(new SeedOfThisRun(cluster)));
        throw failure;
    }

    @Override
    public void afterEach(ExtensionContext context) {
        made(context).ifPresent(TestCluster::close);
    }

    private static Optional<TestCluster> made(ExtensionContext context) {
        return Optional.ofNullable(context.getStore(NAMESPACE).get(CLUSTER, ClusterHolder.class))
                .map(ClusterHolder::cluster);
    }

    /** Wraps the cluster, because JUnit versions differ in how they treat a closeable value in a store. */
    private record ClusterHolder(TestCluster cluster) {}

    /** Is added to the failure as a suppressed exception, so that every report of the failure shows the seed. */
    private static final class SeedOfThisRun extends Exception {
        private static final long serialVersionUID = 1;

        SeedOfThisRun(TestCluster cluster) {
            super(
                    "the cluster had seed " + cluster.seed() + ": -D" + SEED_PROPERTY + "=" + cluster.seed()
                            + " reproduces this run; it failed after " + cluster.now() + " of virtual time",
                    null,
                    false,
                    false);
        }
    }
}

package org.quorate.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a test that runs with a simulated cluster. The cluster is passed as a parameter of type {@link TestCluster},
 * with all nodes in one quorate ring. If the test fails, its seed is reported, and {@code -Dquorate.seed=N} repeats the
 * run with that seed.
 *
 * <pre>{@code
 * @ClusterTest(nodes = 3)
 * void survivesThePartition(TestCluster nodes) { … }
 * }</pre>
 */
@Test
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(ClusterExtension.class)
public @interface ClusterTest {
    /** The value of {@link #seed} that selects a new seed in each run, unless {@code -Dquorate.seed} is set. */
    long FRESH = 0;

    /** Returns the number of nodes, 1 to 250. */
    int nodes() default 3;

    /** Returns the seed of the simulation. */
    long seed() default FRESH;
}

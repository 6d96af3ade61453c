/**
 * Runs a whole cluster inside one test, in virtual time, to show how an application behaves when nodes crash and the
 * network partitions. Start with {@link org.quorate.testkit.ClusterTest} or, without JUnit, with
 * {@link org.quorate.testkit.TestCluster}.
 */
@NullMarked
package org.quorate.testkit;

import org.jspecify.annotations.NullMarked;

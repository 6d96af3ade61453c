/**
 * Runs one fault script on a corosync ring, on a Quorate ring and in simulation, with clients that record what they
 * observe. The package {@code checker} checks these histories. It also checks the histories of random faults on a mixed
 * ring.
 */
@NullMarked
package org.quorate.system.differential;

import org.jspecify.annotations.NullMarked;

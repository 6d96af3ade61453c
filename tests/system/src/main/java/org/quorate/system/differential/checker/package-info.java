/**
 * Checks the histories that the clients of a ring have recorded: first each run by itself, then the runs of one script
 * against each other. The package depends only on the JDK, so that it cannot share a bug with the code that it checks.
 */
@NullMarked
package org.quorate.system.differential.checker;

import org.jspecify.annotations.NullMarked;

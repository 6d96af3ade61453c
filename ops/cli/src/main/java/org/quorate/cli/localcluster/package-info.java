/**
 * The local test cluster that {@code quorate up} creates: several daemons with their files in one temporary directory.
 */
@NullMarked
package org.quorate.cli.localcluster;

import org.jspecify.annotations.NullMarked;

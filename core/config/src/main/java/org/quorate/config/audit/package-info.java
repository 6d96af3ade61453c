/**
 * Checks a corosync.conf for operators: reports everything that is wrong with it, and what another file would change.
 * The daemon's own reader decides what is valid.
 */
@NullMarked
package org.quorate.config.audit;

import org.jspecify.annotations.NullMarked;

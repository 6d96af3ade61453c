/** This machine: its files, locks, programs, engine and mounted tree. */
@NullMarked
package org.quorate.management.host;

import org.jspecify.annotations.NullMarked;

/** The machine that a program runs on: standard paths, subprocesses, names and accounts. */
@NullMarked
package org.quorate.host;

import org.jspecify.annotations.NullMarked;

/** The entry points of the command line. Each family of commands has a package below this one. */
@NullMarked
package org.quorate.cli;

import org.jspecify.annotations.NullMarked;

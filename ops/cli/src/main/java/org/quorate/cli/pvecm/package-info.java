/** The command line of pvecm. */
@NullMarked
package org.quorate.cli.pvecm;

import org.jspecify.annotations.NullMarked;

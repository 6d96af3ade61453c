/** The command line of ha-manager. */
@NullMarked
package org.quorate.cli.ha;

import org.jspecify.annotations.NullMarked;

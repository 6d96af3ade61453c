/** The command that shows, applies and tests firewall rules. */
@NullMarked
package org.quorate.cli.firewall;

import org.jspecify.annotations.NullMarked;

/** A machine as the operations see it: its names and addresses, its locks and its {@code /etc/pve}. */
@NullMarked
package org.quorate.management.host;

import org.jspecify.annotations.NullMarked;

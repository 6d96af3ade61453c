/** Plans and applies edits to corosync.conf in memory. This package does no file I/O. */
@NullMarked
package org.quorate.management.conf;

import org.jspecify.annotations.NullMarked;

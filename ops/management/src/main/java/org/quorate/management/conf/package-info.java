/** What is to become of corosync.conf; touches no file. */
@NullMarked
package org.quorate.management.conf;

import org.jspecify.annotations.NullMarked;

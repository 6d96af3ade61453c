/** Rolling operations, which restart, reboot or upgrade one node at a time. */
@NullMarked
package org.quorate.management.rolling;

import org.jspecify.annotations.NullMarked;

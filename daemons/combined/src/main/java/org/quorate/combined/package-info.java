/** The ring daemon and the cluster file system in one process. */
@NullMarked
package org.quorate.combined;

import org.jspecify.annotations.NullMarked;

/**
 * The logic of the database's write-ahead log, without file I/O: the records, their encoding, their replay at startup,
 * and the file versions of a path.
 */
@NullMarked
package org.quorate.clusterfs.journal;

import org.jspecify.annotations.NullMarked;

/**
 * The tree's database. It is pmxcfs's {@code config.db}, identical in schema and content, so that either program can
 * open what the other wrote (spec 60 §3). This package also holds the files of the write-ahead log and of the commit
 * log.
 */
@NullMarked
package org.quorate.pmxcfs.store;

import org.jspecify.annotations.NullMarked;

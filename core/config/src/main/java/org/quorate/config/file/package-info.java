/**
 * The corosync.conf grammar: line parsing, a document that preserves unedited bytes, and loading into the map (spec 50
 * §3).
 */
@NullMarked
package org.quorate.config.file;

import org.jspecify.annotations.NullMarked;

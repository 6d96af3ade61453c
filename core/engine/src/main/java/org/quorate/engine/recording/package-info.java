/**
 * The flight recorder. It keeps a node's inputs in bounded memory and writes them to a file. A replay runs a node on
 * those inputs and compares its outputs with the recording.
 */
@NullMarked
package org.quorate.engine.recording;

import org.jspecify.annotations.NullMarked;

/**
 * The behavior of earlier releases, which only the replay of their recordings loads. Some of it is unsafe. A replay must
 * repeat what the recorded node did, so nothing here may be corrected.
 */
@NullMarked
package org.quorate.engine.recording.legacy;

import org.jspecify.annotations.NullMarked;

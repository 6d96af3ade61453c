/**
 * The state of nodes at one moment. Nodes send these records to each other as JSON, so components may be added but
 * never changed. Facts from another node are untrusted: they are sanitized before they are shown, and quoted in
 * commands.
 */
@NullMarked
package org.quorate.diagnosis.fact;

import org.jspecify.annotations.NullMarked;

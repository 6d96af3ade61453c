/** What is known of nodes at one moment. Nodes send these records to each other as JSON, so components are added, never changed. What another node has sent is nobody's word but its own: it is cleaned before it is shown, and quoted in commands. */
@NullMarked
package org.quorate.diagnosis.fact;

import org.jspecify.annotations.NullMarked;

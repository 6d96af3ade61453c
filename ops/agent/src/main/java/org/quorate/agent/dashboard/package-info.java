/** The page that shows a cluster, and what it shows. All judging is done here; the browser only draws. */
@NullMarked
package org.quorate.agent.dashboard;

import org.jspecify.annotations.NullMarked;

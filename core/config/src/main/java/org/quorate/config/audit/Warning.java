package org.quorate.config.audit;

import java.util.List;

/** A problem that does not stop a node, without its wording and its line, so that it can be recognized in another file. */
record Warning(WarningCode code, List<Object> values) {}

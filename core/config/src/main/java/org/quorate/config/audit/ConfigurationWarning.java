package org.quorate.config.audit;

import java.util.List;

/**
 * Identifies a problem that does not stop a node. It has no text and no line number, so that it can be recognized in
 * another file.
 */
record ConfigurationWarning(WarningCode code, List<Object> values) {}

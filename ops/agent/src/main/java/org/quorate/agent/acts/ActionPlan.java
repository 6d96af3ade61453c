package org.quorate.agent.acts;

import java.util.List;

/**
 * What an action would do if it ran now.
 *
 * @param command the equivalent shell command, which also identifies the action in the log
 * @param question the question that the operator must confirm; empty if the action is safe
 */
record ActionPlan(String command, List<String> effects, String undo, String question) {}

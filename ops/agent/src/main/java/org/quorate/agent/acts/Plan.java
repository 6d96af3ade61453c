package org.quorate.agent.acts;

import java.util.List;

/**
 * What an act would do now.
 *
 * @param command that does the same in a shell; it names the act in the log
 * @param question to which the operator must say yes; empty if the act is safe
 */
record Plan(String command, List<String> effects, String undo, String question) {}

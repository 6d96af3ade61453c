package org.quorate.cli.command;

import java.util.List;

/** The tools that parse their own command lines, which picocli therefore does not know. The top command implements this. */
public interface ToolCatalog {
    /** Returns the names of the tools. */
    List<String> toolNames();

    /** Prints the help of one of {@link #toolNames} and returns the exit status. */
    int printToolHelp(String name);
}

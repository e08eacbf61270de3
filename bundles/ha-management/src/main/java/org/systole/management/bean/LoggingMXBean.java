package org.systole.management.bean;

/** The log levels of this node. */
@Description("The log levels of this node; administrators only")
public interface LoggingMXBean {
    @Description("The levels that are set, one logger in each line")
    String levels();

    @Description("Changes a logger's level until the node restarts")
    String setLevel(
            @Description("a package, a class, or ROOT for all others") String logger,
            @Description("ERROR, WARN, INFO, DEBUG, TRACE, or DEFAULT for the initial level") String level);

    @Description("Shows the effect of setLevel without executing it")
    String dryRun(
            @Description("setLevel") String verb,
            @Description("the logger and the level, separated by a space") String argument);
}

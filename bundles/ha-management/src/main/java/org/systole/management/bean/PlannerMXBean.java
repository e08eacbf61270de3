package org.systole.management.bean;

import java.util.List;

/** What the cluster is about to do. */
@Description("The scheduler's current plan")
public interface PlannerMXBean {
    @Description("Whether the plan has no remaining steps")
    boolean isIdle();

    @Description("Steps that are in progress or pending, in a possible order")
    List<String> getSteps();

    @Description("Steps that are blocked, with the reasons")
    List<String> getBlocked();

    @Description("Scheduler warnings")
    List<String> getWarnings();

    @Description("Explains where a resource runs, or why it is not running")
    String why(@Description("id of the resource") String resource);

    @Description("Explains why a resource does or does not run on the given node")
    String whyOn(@Description("id of the resource") String resource, @Description("name of the node") String node);

    @Description("Shows the effect of a command line without executing it, such as: systole standby node2")
    String forecastCommand(@Description("the command, quoted as in a shell; nothing is expanded") String commandLine);

    @Description("Shows the effect of a command given as an array. In JConsole and VisualVM, use forecastCommand")
    String forecast(@Description("the command name, followed by its arguments") List<String> words);
}

package org.systole.management.bean;

import java.util.List;
import org.systole.core.console.Instruments.Activity;

/** What agents are doing now. */
@Description("Resource operations in progress on all nodes")
public interface OperationsMXBean {
    @Description("Operations in progress; times in seconds since the epoch")
    List<Activity> getUnderWay();

    @Description("Number of operations in progress")
    int getNumber();
}

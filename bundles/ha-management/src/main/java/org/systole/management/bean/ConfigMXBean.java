package org.systole.management.bean;

import java.util.List;
import org.systole.core.console.Instruments.Version;

/** The configuration. */
@Description("The configuration as XML")
public interface ConfigMXBean {
    @Description("Version: admin_epoch.epoch.num_updates")
    String getVersion();

    @Description("User and client that last changed the configuration")
    String getLastChange();

    @Description("The part that an XPath selects, such as //group")
    String query(@Description("XPath; empty for everything") String xpath);

    @Description("Checks the current configuration and returns its errors and warnings")
    String verify();

    @Description("Merges XML into the element with the same name and id, and adds missing elements")
    String modify(@Description("XML") String xml);

    @Description("Removes the first object with this name and these attributes")
    String delete(@Description("XML, such as <primitive id=\"old\"/>") String xml);

    @Description("Configuration versions stored on this node, newest first, at most 60; times in epoch seconds")
    List<Version> getVersions();

    @Description("The configuration at the given version")
    String show(@Description("a version, such as 0.12") String version);

    @Description("Changes since the given version")
    String difference(@Description("a version, such as 0.12") String version);

    @Description("Rolls the configuration back to the given version; refused if running services would stop")
    String rollback(@Description("a version, such as 0.12") String version);

    @Description("Shows the effect of modify, delete or rollback without executing it")
    String dryRun(
            @Description("modify, delete or rollback") String verb,
            @Description("XML; for rollback the version") String argument);

    @Description("The configuration as YAML")
    String export();

    @Description("Creates or updates the objects of a text; refused if running services would stop")
    String apply(
            @Description("YAML or XML") String text,
            @Description("only show the difference and the plan") boolean dryRun);
}

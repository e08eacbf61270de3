/**
 * The configuration as YAML, for {@code systole config export} and {@code systole apply}. Only this package uses
 * SnakeYAML. Start reading at {@link org.systole.core.command.yaml.YamlSchema}.
 */
package org.systole.core.command.yaml;

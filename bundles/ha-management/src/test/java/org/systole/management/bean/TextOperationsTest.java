package org.systole.management.bean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanParameterInfo;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.core.console.Console;
import org.systole.management.event.ClusterWatch;
import org.systole.management.event.FakeConsole;

/** The operations as JConsole and VisualVM offer them: a button, and a text field for each parameter. */
class TextOperationsTest {
    /** Both disable the button of an operation with an array or a composite parameter. */
    private static final Set<String> EDITABLE = Set.of("java.lang.String", "boolean", "int", "long");

    private static final ObjectName CLUSTER = Names.of("Cluster");

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private final FakeConsole console = new FakeConsole()
            .show(FakeConsole.view(
                    List.of(FakeConsole.node("node1", "online")),
                    List.of(FakeConsole.resource("web", "primitive", "Started", "node1"))));
    private final ClusterWatch watch = new ClusterWatch(console);
    private final MBeanTree tree = new MBeanTree(server, watch, console, new FakeInstruments());

    @BeforeEach
    void open() {
        tree.open();
    }

    @AfterEach
    void close() {
        watch.close();
        tree.close();
    }

    private Set<ObjectName> beans() throws JMException {
        return server.queryNames(new ObjectName("org.systole:*"), null);
    }

    private List<MBeanOperationInfo> operations(ObjectName bean) throws JMException {
        return List.of(server.getMBeanInfo(bean).getOperations());
    }

    /** Invokes an operation, and returns the command that it ran. */
    private Console.Call call(ObjectName bean, String operation, Object... arguments) throws JMException {
        String[] types = Arrays.stream(arguments)
                .map(value -> value.getClass().getName())
                .toArray(String[]::new);
        int before = console.calls().size();
        server.invoke(bean, operation, arguments, types);
        assertThat(console.calls()).hasSize(before + 1);
        return console.calls().get(before);
    }

    private static Matcher find(String regex, MBeanOperationInfo operation) {
        Matcher matcher = Pattern.compile(regex).matcher(operation.getDescription());
        assertThat(matcher.find())
                .as("the description of %s names its alternative", operation.getName())
                .isTrue();
        return matcher;
    }

    @Test
    void eachDisabledOperationNamesOneWithTextParametersThatDoesTheSame() throws JMException {
        List<String> disabled = new ArrayList<>();
        for (ObjectName bean : beans()) {
            for (MBeanOperationInfo operation : operations(bean)) {
                List<String> types = Arrays.stream(operation.getSignature())
                        .map(MBeanParameterInfo::getType)
                        .toList();
                if (!EDITABLE.containsAll(types)) {
                    disabled.add(operation.getName());
                    Object[] arrays = types.stream()
                            .map(type -> EDITABLE.contains(type) ? "x 'a b'" : new String[] {"x", "a b"})
                            .toArray();
                    Object[] texts = types.stream().map(type -> "x 'a b'").toArray();
                    String alternative = find("In JConsole and VisualVM, use (\\w+)", operation)
                            .group(1);
                    assertThat(call(bean, alternative, texts)).isEqualTo(call(bean, operation.getName(), arrays));
                }
            }
        }
        assertThat(disabled).contains("run");
    }

    @Test
    void aPlugInIsInspectedByItsName() throws JMException {
        assertThat(call(Names.of("Plugins"), "inspect", "demo").words())
                .containsExactly("systole", "plugin", "inspect", "demo");
        assertThat(call(Names.of("Plugins"), "inspectOn", "demo", "node2", "json")
                        .words())
                .endsWith("demo", "--node=node2", "--output-as=json");
    }

    /** Jolokia refuses a call of an overloaded operation without a signature. */
    @Test
    void noOperationIsOverloaded() throws JMException {
        for (ObjectName bean : beans()) {
            assertThat(operations(bean)).extracting(MBeanOperationInfo::getName).doesNotHaveDuplicates();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            type=Cluster                 | pvfs  | drainAll
            type=Node,node="node1"       | node1 | confirmDown drain fence reboot standby
            type=Resource,resource="web" | web   | stop
            """)
    void disruptiveButtonsComeLastAndNameAFormThatTakesTheTarget(String name, String target, String buttons)
            throws JMException {
        ObjectName bean = new ObjectName("org.systole:" + name);
        List<MBeanOperationInfo> all = operations(bean);
        String[] names = buttons.split(" ");
        List<MBeanOperationInfo> last = all.subList(all.size() - names.length, all.size());
        assertThat(last).extracting(MBeanOperationInfo::getName).containsExactly(names);
        for (MBeanOperationInfo operation : last) {
            Matcher preferred = find("Prefer (\\w+) of type=(\\w+)", operation);
            assertThat(call(Names.of(preferred.group(2)), preferred.group(1), target))
                    .isEqualTo(call(bean, operation.getName()));
        }
    }

    /** JConsole fills a new field with the word "String". */
    @ParameterizedTest
    @CsvSource({
        "drainCluster,String,enter 'pvfs'",
        "drainCluster,all,Nothing was stopped",
        "drainNode,--all,cannot start with",
        "runCommand,' ',command line is empty",
        "runCommand,systole why \"web,not closed"
    })
    void aWrongArgumentRunsNothing(String operation, String argument, String message) {
        assertThatThrownBy(() -> call(CLUSTER, operation, argument))
                .rootCause()
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
        assertThat(console.calls()).isEmpty();
    }
}

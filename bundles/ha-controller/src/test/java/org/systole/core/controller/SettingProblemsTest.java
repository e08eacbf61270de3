package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SettingProblemsTest {
    /** The second fails only for a configuration that has the element. */
    @ParameterizedTest
    @ValueSource(strings = {"//primitive[", "//acl_role[@id and count(1)]"})
    void aStoredAclThatCannotBeEvaluatedIsAProblem(String xpath) {
        CoordinatedCluster cluster = new CoordinatedCluster(
                "<acls><acl_role id='r'><acl_permission id='p' kind='deny' xpath='" + xpath + "'/></acl_role></acls>");

        assertThat(new SettingProblems().of(cluster.state()))
                .singleElement()
                .asString()
                .contains("<acl_permission id=\"p\">", "denies everything");
    }
}

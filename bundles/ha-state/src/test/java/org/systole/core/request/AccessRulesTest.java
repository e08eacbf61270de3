package org.systole.core.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.systole.cib.Element;

class AccessRulesTest {
    private final AccessRules rules = new AccessRules(Element.of("cib"));

    @Test
    void aRuleGrantsOnlyWhatItNames() {
        Element node = Element.of("node");
        AccessRules.Rule rule = AccessRules.Rule.aclWrite(node);

        assertThat(rule).isEqualTo(new AccessRules.Rule(List.of(node), false, false));
        assertThat(rule.orMembers()).isEqualTo(new AccessRules.Rule(List.of(node), true, false));
        assertThat(rule.orOperators()).isEqualTo(new AccessRules.Rule(List.of(node), false, true));
    }

    @ParameterizedTest
    @MethodSource("org.systole.core.request.VerbSamples#all")
    void wrappingARequestGrantsNothingMore(Verb verb) {
        AccessRules.Rule wrapped = new Verb.OnBehalf(verb, Caller.administrator("root")).accept(rules);

        assertThat(wrapped)
                .isEqualTo(new AccessRules.Rule(List.of(), verb.accept(rules).members(), false));
    }

    /** A default method, or a method shared by two types, would let a new type compile without a rule. */
    @Test
    void theVisitorHasAnAbstractMethodForEachRequestType() {
        List<Class<?>> visited = Arrays.stream(Verb.Visitor.class.getMethods())
                .filter(method -> !method.isDefault())
                .<Class<?>>map(method -> method.getParameterTypes()[0])
                .toList();

        assertThat(visited).containsExactlyInAnyOrder(Verb.class.getPermittedSubclasses());
    }
}

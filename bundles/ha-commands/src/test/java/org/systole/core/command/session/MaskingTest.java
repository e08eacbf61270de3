package org.systole.core.command.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Arguments are separated by {@code |}. */
class MaskingTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "cibadmin|-M|-X|<nvpair value='hunter2' id='a' name='passwd'/>",
                "cibadmin|-M|-X|<nvpair id='a' name='pass' value='hunter2'/>",
                "cibadmin|-M|-X|<nvpair id='a' name='authkey' value='hunter2'/>",
                "cibadmin|-M|-X|<nvpair id='a'\n name = 'passwd'\n value = 'hunter2'/>",
                "cibadmin|-M|-X|<nvpair id='a' name='passwd' value=\"it's > hunter2\"/>",
                "cibadmin|-M|--xml-text=<nvpair value='a>hunter2' name='passwd'/>",
                "crm_resource|-r|ipmi|-p|pass|-v|hunter2",
                "crm_resource|-r|ipmi|-ppass|-Qv|hunter2",
                "crm_resource|-r|ipmi|--set-parameter=pass|--parameter-val|hunter2",
                "crm_resource|--validate|--option|password=a hunter2",
                "crm_resource|--validate|--option=password=hunter2",
                "stonith_admin|--validate|-opasswd=hunter2",
                "systole|secret|set|strip|login|hunter2",
                "attrd_updater|-n|token|-U|hunter2",
                "attrd_updater|-n|token|-Bhunter2",
                "attrd_updater|-n|token|--update-both=a\nhunter2",
                "systole|resource|create|fs|Filesystem|options=username=app,password=hunter2",
                "crm_resource|-r|db|-p|run_opts|-v|-e DB_PASSWORD=hunter2",
                "systole|alert|create|chat|webhook|recipient|http://chat/hunter2",
                "systole|alert|remove-recipient|chat|http://chat/hunter2",
                "systole|notify|test|http://chat/hunter2",
                "cibadmin|-M|-X|<nvpair id='a' value='hunter2'/>",
                "cibadmin|-P|-X|<change-attr name='value' operation='set' value='hunter2'/>",
                "crm_ticket|-t|a|--set-attr|secret|--attr-value|hunter2"
            })
    void hidesASecretHoweverItIsPassed(String command) {
        assertThat(Masking.line(List.of(command.split("\\|", -1))))
                .doesNotContain("hunter2")
                .contains("***");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cibadmin|-M|-X|<nvpair id='a' name='passwd_script' value='/etc/ipmi'/>",
                "cibadmin|-M|-X|<nvpair id='passwd' name='ip' value='10.0.0.1'/>",
                "crm_resource|--validate|--option|ip=10.0.0.1",
                "crm_resource|-r|bypass|-p|ip|-v|10.0.0.1"
            })
    void keepsEverythingElse(String command) {
        assertThat(Masking.line(List.of(command.split("\\|", -1)))).isEqualTo(command.replace('|', ' '));
    }
}

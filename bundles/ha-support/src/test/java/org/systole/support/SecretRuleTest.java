package org.systole.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Also covers {@link SecretScanner}. */
class SecretRuleTest {
    /** Each has one secret, at the {@code %}. */
    private static final List<String> FORMS = List.of(
            "username=app,password=%,ro",
            "password=%,vers=3.0",
            "-e DB_PASSWORD=%",
            "-e 'API_TOKEN=%'",
            "--env=MASTER_KEY=%",
            "--password=%",
            "--creds %",
            "--requirepass %",
            "-password %",
            "-DdbPass=%",
            "-Ddb.pw=%",
            "jdbc:oracle:thin:scott/%@db",
            "app:%@tcp(db:3306)/shop",
            "app:%@/shop",
            "app:%@(db:3306)/shop",
            "password = '%'",
            "passwd=\"%\"",
            "{\"secret\": \"%\"}",
            "-H 'Authorization: Bearer %'",
            "-H \"X-Api-Key: %\"",
            "https://%@example.org/a",
            "postgres://%@db:5432/shop",
            "https://example.org/a?room=1&token=%&b",
            "jdbc:sqlserver://db:1433;password=%;encrypt",
            "https://hooks.slack.com/%",
            "<nvpair value='%' name='passwd'/>",
            "<nvpair name=\"options\" value=\"a=1,pass=%\"/>",
            "<recipient id='r' value='http://10.0.0.1/%'/>");

    private static final List<String> HARMLESS = List.of(
            "--rm",
            "-v /run/secrets:/run/secrets",
            "a=b",
            "node's",
            "'x y'",
            "password_file=/x",
            "http://a:80/b@c",
            "<a>");

    private static final List<String> FRAGMENTS = List.of(
            "password",
            "key",
            "=",
            ":",
            " ",
            "\n",
            "'",
            "\"",
            "\\",
            "&quot;",
            "&",
            ";",
            ",",
            "--",
            "http://",
            "a://",
            "@",
            "/",
            "?",
            "hooks.",
            "<a",
            "<nvpair",
            " value=",
            ">",
            "***",
            "Basic ",
            "file:/",
            "x",
            "1");

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    passwd    | a b                                    | ***
                    options   | username=app,password=a,,b,ro          | username=app,password=***,ro
                    options   | password=a,noatime,ro                  | password=***,noatime,ro
                    options   | user=dom/app%a,vers=3.0                | user=dom/app%***,vers=3.0
                    check     | curl -s -u app:a http://h --user b:c   | curl -s -u *** http://h --user ***
                    check     | curl -su app:a --proxy-user b:c        | curl -su *** --proxy-user ***
                    check     | curl -uapp:a http://h                  | curl -u*** http://h
                    check     | smbclient -U app%a //h/s               | smbclient -U app%*** //h/s
                    dsn       | Uid=app;Pwd={a;b};Port=1               | Uid=app;Pwd=***;Port=1
                    url       | jdbc:oracle:thin:@(HOST=db)            | jdbc:oracle:thin:@(HOST=db)
                    url       | jdbc:oracle:thin:scott/a@(HOST=db)     | jdbc:oracle:thin:scott/***@(HOST=db)
                    check     | curl -u 'app:a b' http://h             | curl -u '***' http://h
                    run_opts  | -e SECRET_KEY_BASE=a --password2 b     | -e SECRET_KEY_BASE=*** --password2 ***
                    run_opts  | -e DB_PASSWORD=a,b;c'd -e MODE=a       | -e DB_PASSWORD=*** -e MODE=a
                    run_opts  | -e "DB_PASSWORD=a b" --rm              | -e "DB_PASSWORD=***" --rm
                    conninfo  | host=db password='a \\' b' port=1      | host=db password='***' port=1
                    url       | mysql://app:a/b@c@db/x                 | mysql://***@db/x
                    url       | a://u:p@one,a://u:q@two                | a://***@one,a://***@two
                    url       | https://chat.example.org/hooks/0123456789abcdef | https://chat.example.org/***
                    url       | https://discord.com/api/webhooks/1/0123456789abcdef | https://discord.com/***
                    url       | https://api.telegram.org/bot1:a/send   | https://api.telegram.org/***
                    recipient | http://u:p@[::1]:8080/a?b              | http://***@[::1]:8080/***
                    log       | sent Basic YWRtaW46aHVzaA==            | sent Basic ***
                    log       | password: hunter2                      | password: ***
                    log       | command="set o=a,pass=b" outcome="x"   | command="set o=a,pass=***" outcome="x"
                    xml       | <nvpair id='p' value='a'/>             | <nvpair id='p' value='***'/>
                    xml       | <a b="pass=&quot;c d&quot; e"/>        | <a b="pass=&quot;***&quot; e"/>
                    """)
    void masks(String name, String value, String shown) {
        assertThat(SecretRule.shown(name, value)).isEqualTo(shown);
        assertThat(SecretRule.restored(name, value, shown)).contains(value);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "credentials=/etc/cifs,password_file=/etc/x,passwd=file:/etc/y,token=lrm://",
                "-o PasswordAuthentication=no -e DB_PASSWORD -e TOKEN= --password --rm",
                "qemu+ssh://root@host/system docker://registry:5000/image@sha256:1 http://localhost/server-status",
                "cannot read the token: file not found; basic authentication failed; set passwd=-",
                "Basic PostgreSQL service, Basic high-availability address",
                "name=admin,secretfile=/etc/ceph/s,user=app,ro",
                "--no-password mydb --password-stdin registry.example --token-ttl 30 --key server.key",
                "--user 1000:1000 -u www:www bypass=cache http://h/?user=a%40b User=%i",
                "http://localhost/webhooks/health",
                "pin it with ssh_host_key=SHA256:abc",
                "<lrm_rsc_op operation_key=\"a_start_0\" transition-key=\"1:2:0:x\"/>"
            })
    void keeps(String text) {
        assertThat(SecretRule.masked(text)).isEqualTo(text);
    }

    @Test
    void aSwitchOrAFileOfASecretIsNone() {
        assertThat(SecretRule.shown("check_passwd_use_empty", "true")).isEqualTo("true");
        assertThat(SecretRule.shown("secretfile", "/etc/s")).isEqualTo("/etc/s");
        assertThat(SecretRule.shown("passwd", "true")).isEqualTo("***");
    }

    @Test
    void anArgumentIsOneValue() {
        assertThat(SecretRule.shownArgument("", "passwd=a b")).isEqualTo("passwd=***");
        assertThat(SecretRule.shownArgument("", "options=pass=a b")).isEqualTo("options=pass=*** b");
        assertThat(SecretRule.shownArgument("recipient", "http://a/b")).isEqualTo("http://a/***");
    }

    @Test
    void restoresOnlyWhatIsCertain() {
        assertThat(SecretRule.restored("", "pass=a pass=b", "pass=new pass=***"))
                .contains("pass=new pass=b");
        assertThat(SecretRule.restored("", "pass=a token=b", "token=***,ro")).contains("token=b,ro");
        assertThat(SecretRule.restored("", "pass=a pass=b", "pass=***")).isEmpty();
        assertThat(SecretRule.restored("", "pass=a", "token=***")).isEmpty();
        assertThat(SecretRule.restored("", "a://u:p@h1 a://u:q@h2", "a://***@h2 a://***@h1"))
                .isEmpty();
        assertThat(SecretRule.restored("", "h=1 pass=a h=2 pass=b", "h=2 pass=*** h=1 pass=***"))
                .isEmpty();
        assertThat(SecretRule.restored("", "pass='a b'", "pass=***"))
                .as("b would become visible")
                .isEmpty();
    }

    @Test
    void plantedSecretsAreMaskedAndSurviveAnEdit() {
        for (int seed = 0; seed < 2000; seed++) {
            Random random = new Random(seed);
            StringBuilder value = new StringBuilder();
            StringBuilder shown = new StringBuilder();
            for (int part = random.nextInt(5); part >= 0; part--) {
                String form = pick(random, List.of(pick(random, FORMS), pick(random, HARMLESS))) + " ";
                String secret =
                        "s" + part + ":" + text(random, List.of("a", "Z", "7", "$", "=", "!", "*", "+", "é"), 6);
                value.append(form.replace("%", secret));
                shown.append(form.replace("%", "***"));
            }
            assertThat(SecretRule.masked(value.toString())).as("seed %d", seed).isEqualTo(shown.toString());
            assertThat(SecretRule.masked(shown.toString())).as("seed %d", seed).isEqualTo(shown.toString());
            assertThat(SecretRule.restored("", value.toString(), "new=1 " + shown + "--more"))
                    .as("seed %d", seed)
                    .contains("new=1 " + value + "--more");
        }
    }

    @Test
    void anyTextCanBeMaskedAndRestored() {
        for (int seed = 0; seed < 10_000; seed++) {
            Random random = new Random(seed);
            String value = text(random, FRAGMENTS, 14);
            String shown = SecretRule.masked(value);
            assertThat(shown.equals(value) || shown.contains("***"))
                    .as("seed %d", seed)
                    .isTrue();
            assertThat(SecretRule.restored("", value, shown))
                    .as("seed %d", seed)
                    .contains(value);
            String other = text(random, FRAGMENTS, 14).replace("*", "");
            assertThat(SecretRule.restored("", value, other))
                    .as("seed %d", seed)
                    .contains(other);
        }
    }

    /** A quadratic scan of a megabyte would take hours. */
    @ParameterizedTest
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @ValueSource(
            strings = {
                "a",
                " ",
                "key=/",
                "pass=",
                "pass='",
                "pass: ",
                "a://b:c",
                "http://a/",
                "<a b='",
                "<a",
                "a:",
                "user=",
                "curl -u ",
                "pwd={",
                "key=a",
                "basic a",
                "pass=a,b"
            })
    void takesLinearTime(String repeated) {
        String text = repeated.repeat(1_000_000 / repeated.length());
        assertThat(SecretRule.masked(text)).isNotEmpty();
    }

    private static String pick(Random random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static String text(Random random, List<String> parts, int longest) {
        return random.ints(1 + random.nextInt(longest), 0, parts.size())
                .mapToObj(parts::get)
                .collect(Collectors.joining());
    }
}

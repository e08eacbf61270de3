package org.systole.core.command.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.List;
import jdk.net.UnixDomainPrincipal;
import org.junit.jupiter.api.Test;
import org.systole.api.process.Command.Completed;
import org.systole.api.process.CommandRunner;

class CallersTest {
    private record User(String name) implements UserPrincipal {
        @Override
        public String getName() {
            return name;
        }
    }

    private record Group(String name) implements GroupPrincipal {
        @Override
        public String getName() {
            return name;
        }
    }

    private static UnixDomainPrincipal peer(String user) {
        return new UnixDomainPrincipal(new User(user), new Group("users"));
    }

    private static CommandRunner saying(int exit, String out) {
        return (command, timeout) ->
                new Completed(command.words(), exit, out, "id: no such user", false, 0, Duration.ZERO, "");
    }

    @Test
    void rootHaclusterAndWhoeverRunsTheNodeAreAdministrators() throws IOException {
        Callers callers = new Callers("tester", saying(1, ""));

        for (String user : List.of("root", "hacluster", "tester")) {
            assertThat(callers.of(peer(user)).administrator()).as(user).isTrue();
        }
    }

    @Test
    void othersAreInTheGroupsOfTheNodeAndInTheSockets() throws IOException {
        Callers callers = new Callers("root", saying(0, "users\0domain users\0"));

        assertThat(callers.of(peer("ana"))).satisfies(ana -> {
            assertThat(ana.administrator()).isFalse();
            assertThat(ana.groups()).containsExactly("domain users", "haclient", "users");
        });
    }

    @Test
    void withoutKnowingTheGroupsNobodyIsLetIn() {
        Callers callers = new Callers("root", saying(1, ""));

        assertThatThrownBy(() -> callers.of(peer("ana")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no such user");
    }
}

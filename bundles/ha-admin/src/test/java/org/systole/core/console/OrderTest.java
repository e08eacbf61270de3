package org.systole.core.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class OrderTest {
    @Test
    void isTheCommandThatAPersonWouldType() {
        assertThat(Order.resource("server1", "move", "node3").line()).isEqualTo("systole move server1 node3");
        assertThat(Order.node("node2", "fence").line()).isEqualTo("systole fence off node2 --no-wait");
        assertThat(Order.cluster("resume").line()).isEqualTo("systole maintenance off");
        assertThat(Order.cluster("checkFailover").line()).isEqualTo("systole failover check");
        assertThat(Order.cluster("drill").line()).isEqualTo("systole fencing drill");
    }

    @Test
    void aNameStaysOneWordOfTheShell() {
        assertThat(Order.resource("it's; rm -r $HOME", "cleanup", "").line())
                .isEqualTo("systole resource cleanup 'it'\\''s; rm -r $HOME'");
    }

    @Test
    void refusesWhatIsNoOrderAndSaysWhatIs() {
        assertThatThrownBy(() -> Order.node("node2", "explode"))
                .hasMessage(
                        "'explode' is not a valid action here; valid actions: standby, online, drain, fence, reboot,"
                                + " confirmDown, maintain, resume");
        assertThatThrownBy(() -> Order.resource("web", "move", " ")).hasMessageContaining("specify the node to move");
        assertThatThrownBy(() -> Order.node("", "fence")).hasMessageContaining("requires the name");
    }

    @Test
    void aNameCannotBecomeAnOption() {
        assertThatThrownBy(() -> Order.node("--all", "drain")).hasMessageContaining("would be parsed as an option");
        assertThatThrownBy(() -> Order.resource("web", "move", "--force"))
                .hasMessageContaining("would be parsed as an option");
    }
}

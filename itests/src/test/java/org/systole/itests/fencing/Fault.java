package org.systole.itests.fencing;

/** What is wrong with a device in one row of the table. */
enum Fault {
    NONE("none"),
    REFUSE("command rejected"),
    HANG("device hangs after login"),
    SLOW("slow responses, slow relay"),
    GARBAGE("invalid response"),
    LIE("command accepted but not executed"),
    LOST_ANSWER("command executed but response lost"),
    SECOND_SESSION("another user is logged in"),
    WRONG_PASSWORD("wrong password"),
    OTHER_KEY("the host key changed"),
    CLOSED("connection lost during the command"),
    ODD_VALUE("state is neither on nor off");

    private final String title;

    Fault(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }
}

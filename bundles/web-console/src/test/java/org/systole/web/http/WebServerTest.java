package org.systole.web.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WebServerTest {
    private static final String ANSWER = "HTTP/1.1 ";

    /** The module's tests run with the limit on connections that a node has. */
    @Test
    void pagesThatHaveBeenClosedDoNotUseUpTheConnections() throws IOException {
        int limit = Integer.getInteger("jdk.httpserver.maxConnections");
        Response endless = Response.events(out -> {
            while (true) {
                out.send("event: tick\n\n");
            }
        });
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (WebServer server = WebServer.open(
                new InetSocketAddress(loopback, 0), Optional.empty(), WebServer.PATIENCE, request -> endless)) {
            for (int page = 0; page < limit + 20; page++) {
                try (Socket browser = new Socket(loopback, server.port())) {
                    browser.getOutputStream()
                            .write("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                    assertThat(browser.getInputStream().readNBytes(ANSWER.length()))
                            .asString(StandardCharsets.US_ASCII)
                            .as("the answer to page %d", page)
                            .isEqualTo(ANSWER);
                }
            }
        }
    }
}

package org.systole.core.worker;

import java.io.FileDescriptor;
import java.io.IOException;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens sockets whose TCP segments, in both directions, are no larger than the cluster's datagrams. Otherwise a switch
 * with too small an MTU would stall all workers. Java has no API for {@code TCP_MAXSEG}, so the start script opens
 * {@code sun.nio.ch}.
 */
final class SmallSegmentSocket {
    private static final Logger LOG = LoggerFactory.getLogger(SmallSegmentSocket.class);
    private static final int IPPROTO_TCP = 6;
    private static final int TCP_MAXSEG = 2;
    private static final int SEGMENT_BYTES = 1200;

    private SmallSegmentSocket() {}

    /** The socket is not connected. */
    static Socket open() throws IOException {
        SocketChannel channel = SocketChannel.open();
        try {
            Method descriptor = channel.getClass().getMethod("getFD");
            Method setOption = Class.forName("sun.nio.ch.Net", true, null)
                    .getDeclaredMethod(
                            "setIntOption0",
                            FileDescriptor.class,
                            boolean.class,
                            int.class,
                            int.class,
                            int.class,
                            boolean.class);
            descriptor.setAccessible(true);
            setOption.setAccessible(true);
            setOption.invoke(null, descriptor.invoke(channel), false, IPPROTO_TCP, TCP_MAXSEG, SEGMENT_BYTES, false);
        } catch (ReflectiveOperationException | InaccessibleObjectException e) {
            LOG.warn(
                    "SY-1124 This Java runtime cannot limit TCP segments, so the worker needs a correct MTU: {}",
                    e.toString());
        }
        return channel.socket();
    }
}

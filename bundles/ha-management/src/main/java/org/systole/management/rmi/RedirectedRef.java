package org.systole.management.rmi;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.ObjectInput;
import java.io.ObjectInputStream;
import java.io.ObjectOutput;
import java.io.ObjectOutputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.rmi.Remote;
import java.rmi.server.ObjID;
import java.rmi.server.Operation;
import java.rmi.server.RemoteCall;
import java.rmi.server.RemoteObject;
import java.rmi.server.RemoteRef;
import java.util.function.Supplier;
import javax.rmi.ssl.SslRMIClientSocketFactory;

/**
 * A reference to an exported object that names another address. It can only be serialized: the client reads it as the
 * JDK's own {@code UnicastRef2}, whose serial form is specified in {@link RemoteObject}.
 *
 * <p>A real reference cannot be used, because creating one makes this process connect to its address.
 */
@SuppressWarnings({"deprecation", "serial"}) // RemoteRef still declares the methods of the 1.1 stub protocol
final class RedirectedRef implements RemoteRef {
    private static final String REF_CLASS = "UnicastRef2";
    private static final int WITHOUT_FACTORY = 0;
    private static final int WITH_FACTORY = 1;

    private final ObjID id;
    private final Supplier<StubAddress> address;
    private final boolean tls;

    /**
     * @param exported an object that was exported with a server socket factory and without a client socket factory
     * @param address asked each time the reference is sent, on the thread of the client's connection
     */
    RedirectedRef(Remote exported, Supplier<StubAddress> address, boolean tls) throws IOException {
        this.id = idOf(RemoteObject.toStub(exported));
        this.address = address;
        this.tls = tls;
    }

    private static ObjID idOf(Remote stub) throws IOException {
        RemoteRef ref =
                (stub instanceof RemoteObject own ? own : (RemoteObject) Proxy.getInvocationHandler(stub)).getRef();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeUTF(ref.getRefClass(out));
            ref.writeExternal(out);
        }
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
            if (!in.readUTF().equals(REF_CLASS) || in.readByte() != WITHOUT_FACTORY) {
                throw new IOException("unexpected kind of RMI reference: " + ref.remoteToString());
            }
            in.readUTF();
            in.readInt();
            return ObjID.read(in);
        }
    }

    @Override
    public String getRefClass(ObjectOutput out) {
        return REF_CLASS;
    }

    @Override
    public void writeExternal(ObjectOutput out) throws IOException {
        StubAddress target = address.get();
        out.writeByte(tls ? WITH_FACTORY : WITHOUT_FACTORY);
        out.writeUTF(target.host());
        out.writeInt(target.port());
        if (tls) {
            out.writeObject(new SslRMIClientSocketFactory());
        }
        id.write(out);
        out.writeBoolean(false); // the client need not acknowledge the reference
    }

    @Override
    public void readExternal(ObjectInput in) throws IOException {
        throw new NotSerializableException("clients read this reference as " + REF_CLASS);
    }

    @Override
    public int remoteHashCode() {
        return id.hashCode();
    }

    @Override
    public boolean remoteEquals(RemoteRef other) {
        return this == other;
    }

    @Override
    public String remoteToString() {
        return "redirected reference";
    }

    @Override
    public Object invoke(Remote object, Method method, Object[] arguments, long hash) {
        throw notCallable();
    }

    @Override
    public RemoteCall newCall(RemoteObject object, Operation[] operations, int number, long hash) {
        throw notCallable();
    }

    @Override
    public void invoke(RemoteCall call) {
        throw notCallable();
    }

    @Override
    public void done(RemoteCall call) {
        throw notCallable();
    }

    private static UnsupportedOperationException notCallable() {
        return new UnsupportedOperationException("only a client can call through this reference");
    }
}

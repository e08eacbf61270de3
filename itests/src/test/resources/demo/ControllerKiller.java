package demo;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/**
 * Ends the node's controller thread by giving it a clock that throws an Error. Thread.stop would corrupt the lock of
 * the thread's queue instead. The plug-in deletes its own jar first, so that it acts only once.
 */
@Component(immediate = true)
public final class ControllerKiller {
    @Activate
    public ControllerKiller() throws IOException, ReflectiveOperationException {
        if (!Files.deleteIfExists(Path.of("/var/lib/systole/deploy/controller-killer.jar"))) {
            return;
        }
        Object task = taskOf(Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("systole-controller"))
                .findFirst()
                .orElseThrow());
        Object loop = field(task.getClass(), "arg$1").get(task); // the receiver of the method reference
        Error error = new OutOfMemoryError("injected");
        LongSupplier clock = () -> {
            throw error;
        };
        field(loop.getClass(), "wallSeconds").set(loop, clock);
    }

    private static Object taskOf(Thread thread) throws ReflectiveOperationException {
        Object holder = readJdkField(thread, Thread.class.getDeclaredField("holder"));
        return readJdkField(holder, holder.getClass().getDeclaredField("task"));
    }

    private static Object readJdkField(Object owner, Field wanted) throws ReflectiveOperationException {
        Class<?> type = ClassLoader.getSystemClassLoader().loadClass("sun.misc.Unsafe");
        Object unsafe = field(type, "theUnsafe").get(null);
        Object offset = type.getMethod("objectFieldOffset", Field.class).invoke(unsafe, wanted);
        return type.getMethod("getObject", Object.class, long.class).invoke(unsafe, owner, offset);
    }

    private static Field field(Class<?> type, String name) throws NoSuchFieldException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}

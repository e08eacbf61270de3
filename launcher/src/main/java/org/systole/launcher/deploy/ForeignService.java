package org.systole.launcher.deploy;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;

/**
 * A service whose interface a bundle exports. The launcher is not a bundle and cannot import the interface, so it calls
 * the service by reflection.
 */
record ForeignService(Class<?> type, Object target) {
    /** The service of this interface that a bundle of the platform has registered. */
    static Optional<ForeignService> find(BundleContext context, String name) {
        return reference(context, name).map(reference -> {
            try {
                return new ForeignService(reference.getBundle().loadClass(name), context.getService(reference));
            } catch (ClassNotFoundException e) {
                throw new IllegalStateException("cannot look up the service " + name, e);
            }
        });
    }

    /** No hook hides a service from the launcher. The platform's bundles were installed before all others. */
    static Optional<ServiceReference<?>> reference(BundleContext context, String name) {
        try {
            return Stream.ofNullable(context.getAllServiceReferences(name, null))
                    .<ServiceReference<?>>flatMap(Stream::of)
                    .filter(reference -> Optional.ofNullable(reference.getBundle())
                            .filter(owner -> !Installed.isPlugIn(owner))
                            .isPresent())
                    .min(Comparator.comparing(reference -> (Long) reference.getProperty(Constants.SERVICE_BUNDLEID)));
        } catch (InvalidSyntaxException e) {
            throw new IllegalStateException("invalid filter, although none was specified", e);
        }
    }

    /**
     * Calls the method that has this name and number of parameters.
     *
     * @throws IllegalStateException with the cause, if the method throws
     */
    Object call(String name, Object... arguments) {
        try {
            return method(name, arguments.length).invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException(type.getSimpleName() + "." + name + " failed", e.getCause());
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(type.getSimpleName() + "." + name + " is not accessible", e);
        }
    }

    /** The same for a method whose result is called in turn. */
    ForeignService callForObject(String name, Object... arguments) {
        return new ForeignService(method(name, arguments.length).getReturnType(), call(name, arguments));
    }

    private Method method(String name, int parameters) {
        return Stream.of(type.getMethods())
                .filter(method -> method.getName().equals(name) && method.getParameterCount() == parameters)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(type.getName() + " has no method " + name));
    }

    /** A public field of a data transfer object. */
    static Object field(Object dto, String name) {
        try {
            return dto.getClass().getField(name).get(dto);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(dto.getClass().getName() + " has no field " + name, e);
        }
    }
}

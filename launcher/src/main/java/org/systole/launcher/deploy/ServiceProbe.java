package org.systole.launcher.deploy;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Optional;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleReference;
import org.osgi.framework.ServiceReference;

/** Instantiates a service of a plug-in and checks that the core can call it. This runs the plug-in's code. */
final class ServiceProbe {
    private ServiceProbe() {}

    /**
     * Why the service is unusable. The service stays in use by the launcher until it is unregistered, so that the core
     * gets the instance that was checked.
     */
    static Optional<String> defect(BundleContext context, ServiceReference<?> reference) {
        if (ServiceLoaderMediator.hasRegistered(reference)) {
            return Optional.empty(); // a library has providers whose optional dependencies are missing
        }
        Bundle bundle = reference.getBundle();
        Object service = context.getService(reference);
        for (String name : Installed.apiInterfaces(reference)) {
            if (service == null || bundle == null) {
                return Optional.of("its service " + name + " cannot be instantiated");
            }
            try {
                Class<?> api = bundle.loadClass(name);
                if (api.getClassLoader() instanceof BundleReference owner && Installed.isPlugIn(owner.getBundle())) {
                    return Optional.of("it uses a private copy of " + name
                            + "; build it with ha-api in the scope 'provided', and do not embed ha-api");
                }
                for (Method method : api.getMethods()) {
                    if (!implementsMethod(service, method)) {
                        return Optional.of(service.getClass().getName() + " does not implement " + api.getSimpleName()
                                + "." + method.getName() + "; build the plug-in against this node's ha-api");
                    }
                }
            } catch (ReflectiveOperationException | LinkageError e) {
                return Optional.of("its service " + name + " cannot be used: " + RootCause.of(e));
            }
        }
        return Optional.empty();
    }

    private static boolean implementsMethod(Object service, Method method) throws NoSuchMethodException {
        return !Modifier.isAbstract(method.getModifiers())
                || !Modifier.isAbstract(service.getClass()
                        .getMethod(method.getName(), method.getParameterTypes())
                        .getModifiers());
    }
}

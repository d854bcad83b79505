package dev.casty.runtime.dispatch;

/**
 * Finds the class loader that can see the application's services and resources, for use by worker threads. In an
 * executable jar or a servlet container, the system class loader sees none of them.
 */
final class ApplicationClassLoader {
    private ApplicationClassLoader() {}

    /** Returns the context class loader, or Casty's own if the former can't see Casty, as in the JDK's common pool. */
    static ClassLoader find() {
        var context = Thread.currentThread().getContextClassLoader();
        return context != null && canSeeCasty(context) ? context : ApplicationClassLoader.class.getClassLoader();
    }

    private static boolean canSeeCasty(ClassLoader loader) {
        try {
            return loader.loadClass(ApplicationClassLoader.class.getName()) == ApplicationClassLoader.class;
        } catch (ClassNotFoundException | LinkageError _) {
            return false;
        }
    }
}

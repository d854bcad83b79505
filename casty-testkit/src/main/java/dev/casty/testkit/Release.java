package dev.casty.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/**
 * A version of the application's classes, for testing a rollout and a rollback with {@link Simulation#deploy} or
 * {@link ClusterSimulation#deploy}. Every release runs on the test's version of Casty and of all other libraries.
 *
 * @since 0.1.0
 */
public final class Release implements AutoCloseable {
    private final ClassLoader loader;

    private Release(ClassLoader loader) {
        this.loader = loader;
    }

    /** Returns the release on the test's class path. */
    public static Release current() {
        return new Release(Thread.currentThread().getContextClassLoader());
    }

    /**
     * Loads another release. Its systems know only the actors in the given jars.
     *
     * @param jars the plain jars or class folders that contain its actors and messages
     * @param shared types that both releases take from the test's class path, with their nested types, such as the
     *     interface of a fake that the test provides
     * @throws IllegalArgumentException if a jar is missing, or if none lists an actor
     */
    public static Release of(List<Path> jars, Class<?>... shared) {
        return new Release(ReleaseClassLoader.open(jars, List.of(shared)));
    }

    /**
     * Creates an object whose code uses this release's classes, so that a test can call its actors through their refs.
     * The class is loaded again, and must use only what this release has.
     *
     * @param api an interface whose methods mention no class of the application
     * @param implementation a class with a constructor without parameters
     */
    public <T> T client(Class<T> api, Class<? extends T> implementation) {
        try {
            var loaded = loader instanceof ReleaseClassLoader other ? other.reload(implementation) : implementation;
            var constructor = loaded.getDeclaredConstructor();
            constructor.setAccessible(true);
            return api.cast(constructor.newInstance());
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(
                    implementation.getName() + " must be a static class with a constructor without parameters", e);
        }
    }

    <T> T call(Supplier<T> work) {
        var thread = Thread.currentThread();
        var before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return work.get();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** Closes the jars. */
    @Override
    public void close() {
        if (loader instanceof ReleaseClassLoader other) {
            try {
                other.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}

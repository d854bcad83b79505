package dev.casty.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Enumeration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/** Prefers the classes of a {@link Release} to those on the test's class path, and hides the test's actors. */
final class ReleaseClassLoader extends URLClassLoader {
    private static final String LISTINGS = "META-INF/casty/";

    private final List<Class<?>> shared;
    private final Set<Class<?>> reloaded = ConcurrentHashMap.newKeySet();

    private ReleaseClassLoader(URL[] jars, List<Class<?>> shared) {
        super(jars, Thread.currentThread().getContextClassLoader());
        this.shared = shared;
    }

    static ReleaseClassLoader open(List<Path> jars, List<Class<?>> shared) {
        try {
            var urls = new ArrayList<URL>();
            boolean hasActors = false;
            for (var jar : jars) {
                if (!Files.exists(jar)) {
                    throw new IllegalArgumentException(jar + " does not exist");
                }
                urls.add(jar.toUri().toURL());
                hasActors |= listsActors(jar);
            }
            if (!hasActors) {
                throw new IllegalArgumentException(jars
                        + " must contain compiled actors. For a Spring Boot application, pass the plain jar"
                        + " (*.jar.original or *-plain.jar)");
            }
            return new ReleaseClassLoader(urls.toArray(URL[]::new), shared);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean listsActors(Path jar) throws IOException {
        if (Files.isDirectory(jar)) {
            return Files.exists(jar.resolve(LISTINGS));
        }
        try (var zip = new ZipFile(jar.toFile())) {
            return zip.getEntry("BOOT-INF/") == null
                    && zip.stream().map(ZipEntry::getName).anyMatch(ReleaseClassLoader::isListing);
        }
    }

    private static boolean isListing(String name) {
        return name.startsWith(LISTINGS);
    }

    /** Loads a class of the test, and its nested classes, a second time, so that it links against this release. */
    Class<?> reload(Class<?> type) throws ClassNotFoundException {
        reloaded.add(type);
        return loadClass(type.getName());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            var loaded = findLoadedClass(name);
            var file = name.replace('.', '/') + ".class";
            if (loaded != null) {
                return loaded;
            }
            if (contains(reloaded, name)) {
                return copy(name, file);
            }
            return findResource(file) == null || contains(shared, name)
                    ? super.loadClass(name, resolve)
                    : findClass(name);
        }
    }

    private static boolean contains(Collection<Class<?>> types, String name) {
        return types.stream().map(Class::getName).anyMatch(each -> name.equals(each) || name.startsWith(each + "$"));
    }

    private Class<?> copy(String name, String file) throws ClassNotFoundException {
        try (var in = getParent().getResourceAsStream(file)) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            var bytes = in.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return isListing(name) ? findResources(name) : super.getResources(name);
    }

    @Override
    public @Nullable URL getResource(String name) {
        var own = findResource(name);
        return own != null || isListing(name) ? own : super.getResource(name);
    }
}

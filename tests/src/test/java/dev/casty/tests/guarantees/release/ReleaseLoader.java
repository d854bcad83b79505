package dev.casty.tests.guarantees.release;

import dev.casty.tests.guarantees.program.Release;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The class loader of a release. A node runs the release of the thread that starts it.
 *
 * <p>It hides the actors of all other tests, because every start of a node would read their listings. The first release
 * consists of the classes that were compiled with the tests. The others are compiled on first use, once for each JVM.
 */
public final class ReleaseLoader extends URLClassLoader {
    /** The package whose classes differ between releases. */
    public static final String PACKAGE = "dev.casty.tests.guarantees.actors";

    static final String LISTINGS = "META-INF/casty/";
    private static final Loaders LOADERS = new Loaders();

    private final Release release;
    private final Map<String, List<URL>> resources = new ConcurrentHashMap<>();

    ReleaseLoader(Release release, Path folder) throws IOException {
        super(release.name(), new URL[] {folder.toUri().toURL()}, ReleaseLoader.class.getClassLoader());
        this.release = release;
    }

    public static ReleaseLoader of(Release release) {
        return LOADERS.get(release);
    }

    static Path testClasses() {
        try {
            return Path.of(ReleaseLoader.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Runs a task with this loader as the context class loader. */
    public void run(Runnable task) {
        var thread = Thread.currentThread();
        var before = thread.getContextClassLoader();
        thread.setContextClassLoader(this);
        try {
            task.run();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** Never falls back on the first release, which has the classes that the others have renamed. */
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (release == Release.FIRST || !name.startsWith(PACKAGE)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            var loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }

    /** Remembers each result, because searching all jars takes longer than most steps of a simulation. */
    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        var found = resources.get(name);
        if (found == null) {
            var tests = testClasses().toUri().toURL().toString();
            found = Collections.list(super.getResources(name));
            found.removeIf(each -> name.startsWith(LISTINGS) && each.toString().startsWith(tests));
            resources.put(name, found);
        }
        return Collections.enumeration(found);
    }
}

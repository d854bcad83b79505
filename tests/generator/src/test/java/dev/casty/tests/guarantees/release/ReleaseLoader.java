package dev.casty.tests.guarantees.release;

import dev.casty.tests.fixtures.ApplicationLoader;
import dev.casty.tests.guarantees.program.Release;
import dev.casty.tests.guarantees.program.RetryLimit;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The class loader of a release. A node runs the release of the thread that starts it.
 *
 * <p>The original first release without a retry limit consists of the classes that were compiled with the tests. The others
 * are compiled on first use, once for each JVM.
 */
public final class ReleaseLoader extends ApplicationLoader {
    /** The package whose classes differ between releases. */
    public static final String PACKAGE = "dev.casty.tests.guarantees.actors";

    static final String LISTINGS = "META-INF/casty/";
    private static final Loaders LOADERS = new Loaders();

    /** The package that this release has compiled itself, or null. */
    private final @Nullable String ownPackage;

    private final Map<String, List<URL>> resources = new ConcurrentHashMap<>();

    ReleaseLoader(@Nullable String ownPackage, Path folder) {
        super(folder);
        this.ownPackage = ownPackage;
    }

    public static ReleaseLoader of(Release release, RetryLimit limit, Style style) {
        return LOADERS.get(release, limit, style);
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

    /** Never falls back on the first release, which has the classes that the others have renamed. */
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (ownPackage == null || !name.startsWith(ownPackage)) {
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
            found = Collections.list(super.getResources(name));
            resources.put(name, found);
        }
        return Collections.enumeration(found);
    }
}

package dev.casty.tests.docs;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Enumeration;
import java.util.function.Supplier;

/**
 * One package of a compilation, loaded as an application of its own. A system that it starts sees only the actors of that
 * package, so many generated programs can share one run of the compiler.
 */
public final class CompiledPackage extends URLClassLoader {
    private static final String LISTINGS = "META-INF/casty/";

    private final Path folder;

    private CompiledPackage(Path folder) throws IOException {
        super(new URL[] {folder.toUri().toURL()}, CompiledPackage.class.getClassLoader());
        this.folder = folder;
    }

    /** Copies a top-level package to a folder next to the compiler's output. Its actors must not have stable names. */
    public static CompiledPackage of(Compiled compiled, String name) throws IOException {
        var all = compiled.folder();
        var own = Files.createTempDirectory(all.resolve(".."), name).normalize();
        try (var files = Files.walk(all)) {
            for (var each :
                    files.filter(Files::isRegularFile).map(all::relativize).toList()) {
                if (each.startsWith(name) || each.getFileName().toString().startsWith(name + ".")) {
                    Files.createDirectories(own.resolve(each).getParent());
                    Files.copy(all.resolve(each), own.resolve(each));
                }
            }
        }
        return new CompiledPackage(own);
    }

    /** Returns the folder with the package's classes and the listings of its actors. */
    public Path folder() {
        return folder;
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return name.startsWith(LISTINGS) ? findResources(name) : super.getResources(name);
    }

    /** Starts a system, or does anything else, with this application as the context class loader. */
    public <T> T as(Supplier<T> work) {
        var before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(this);
        try {
            return work.get();
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }
}

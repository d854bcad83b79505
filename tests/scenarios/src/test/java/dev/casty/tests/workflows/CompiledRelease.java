package dev.casty.tests.workflows;

import dev.casty.testkit.Release;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/** One release of some generated sagas. Its class loader hides the actors of all other tests. */
record CompiledRelease(Release release, ClassLoader loader) implements AutoCloseable {
    static CompiledRelease load(Path classes) {
        var release = Release.of(List.of(classes));
        return new CompiledRelease(release, (ClassLoader)
                release.client(Supplier.class, OwnLoader.class).get());
    }

    Client client(SagaShape saga) {
        try {
            return loader.loadClass(Sources.PACKAGE + "." + saga.className() + "Client")
                    .asSubclass(Client.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(saga.className() + " has no client", e);
        }
    }

    @Override
    public void close() {
        release.close();
    }

    /** Reveals the class loader of the release that has loaded it. */
    static final class OwnLoader implements Supplier<ClassLoader> {
        @Override
        public ClassLoader get() {
            return getClass().getClassLoader();
        }
    }
}

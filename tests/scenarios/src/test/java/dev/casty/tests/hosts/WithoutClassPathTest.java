package dev.casty.tests.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.runtime.durable.tracked.compared.PrivateCollections;
import dev.casty.tests.fixtures.ApplicationLoader;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imitates how a native image presents resources: without class files, and in a file system of its own. */
@Slow
class WithoutClassPathTest {
    private static final String LISTINGS = "META-INF/casty/actors/";

    @TempDir
    private Path folder;

    /** A wrapper would miss the changes through another reference, which only the bytecode can rule out. */
    @Test
    void aConstructorsCollectionIsWrappedOnlyIfThereAreClassFiles() throws Exception {
        var shop = Shop.compile(folder);

        try (var ordinary = new ApplicationLoader(shop);
                var image = withoutClassFiles(shop)) {
            assertThat(mayWrapDeposits(ordinary)).isTrue();
            assertThat(mayWrapDeposits(image)).isFalse();
        }
    }

    @Test
    void actorsAreListedInAFileSystemThatIsNotOpenYet() throws Exception {
        var shop = Shop.compile(folder);
        var image = folder.resolve("image.zip");
        try (var zip = FileSystems.newFileSystem(image, Map.of("create", true))) {
            Files.copy(
                    shop.resolve(LISTINGS + "shop.Wallet"),
                    Files.createDirectories(zip.getPath(LISTINGS)).resolve("shop.Wallet"));
        }
        var listings = URI.create("jar:" + image.toUri() + "!/" + LISTINGS);

        assertThat(actorsOf(shop, listings)).containsExactly("shop.Wallet");
        FileSystems.getFileSystem(listings).close();
    }

    @Test
    void actorsThatCannotBeListedAreStillFoundByName() throws Exception {
        try (var loader = withListingsAt(Shop.compile(folder), URI.create("unknown:/" + LISTINGS))) {
            var index = loader.as(TypeIndex::load);

            assertThat(index.applicationClasses()).isEmpty();
            assertThat(index.require("shop.Wallet").durable()).isTrue();
        }
    }

    private static boolean mayWrapDeposits(ApplicationLoader loader) {
        var wallet = loader.as(TypeIndex::load).require("shop.Wallet");
        return PrivateCollections.isFromConstructorPrivate(Objects.requireNonNull(wallet.state()), 0);
    }

    private static ApplicationLoader withoutClassFiles(Path classes) {
        return new ApplicationLoader(classes) {
            @Override
            public @Nullable URL getResource(String name) {
                return name.endsWith(".class") ? null : super.getResource(name);
            }
        };
    }

    private static List<String> actorsOf(Path classes, URI listings) throws IOException {
        try (var loader = withListingsAt(classes, listings)) {
            return loader.as(TypeIndex::load).applicationClasses();
        }
    }

    private static ApplicationLoader withListingsAt(Path classes, URI listings) throws IOException {
        var url = URL.of(listings, new OpaqueHandler());
        return new ApplicationLoader(classes) {
            @Override
            public Enumeration<URL> getResources(String name) throws IOException {
                return name.equals(LISTINGS) ? Collections.enumeration(List.of(url)) : super.getResources(name);
            }
        };
    }

    /** Hides that a URL refers to a zip file. */
    private static final class OpaqueHandler extends URLStreamHandler {
        @Override
        protected URLConnection openConnection(URL url) {
            return new URLConnection(url) {
                @Override
                public void connect() {
                    connected = true;
                }
            };
        }
    }
}

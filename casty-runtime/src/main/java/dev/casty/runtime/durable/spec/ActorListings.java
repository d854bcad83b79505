package dev.casty.runtime.durable.spec;

import dev.casty.spi.ActorListing;
import dev.casty.spi.ActorType;
import dev.casty.spi.ActorTypes;
import dev.casty.spi.GeneratedCode;
import dev.casty.spi.ModuleAccess;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemAlreadyExistsException;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.ProviderNotFoundException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Loads actor types from the class path listings that the annotation processor generates. Each actor has a resource
 * file, named after its stable name, that contains an {@link ActorListing}. A name received from the network
 * can only select such a file; it is never used to load a class directly.
 */
final class ActorListings {
    private static final String FOLDER = "META-INF/casty/actors/";

    /** Lists only the actors with injected dependencies, a view or an event log, so that startup needn't load the others. */
    private static final String REQUIRING = "META-INF/casty/requiring/";

    private static final String SCHEDULED = "META-INF/casty/scheduled/";

    private static final Pattern CLASS_NAME =
            Pattern.compile("\\p{javaJavaIdentifierPart}+(\\.\\p{javaJavaIdentifierPart}+)*");

    private final Set<ClassLoader> loaders;
    private final List<ModuleAccess> accesses = new ArrayList<>();

    /**
     * Creates a reader for the listings that these class loaders can see.
     *
     * @param provided the service providers of named modules
     */
    ActorListings(Set<ClassLoader> loaders, Collection<ActorTypes> provided) {
        this.loaders = loaders;
        // Access to classes that aren't encapsulated: those on the class path and in open modules.
        accesses.add(new ModuleAccess(MethodHandles.lookup()) {});
        provided.stream()
                .filter(ModuleAccess.class::isInstance)
                .map(ModuleAccess.class::cast)
                .forEach(accesses::add);
    }

    /** Returns all types that can be enumerated. A jar without directory entries may have more. */
    List<ActorType<?, ?>> all() {
        return loadFolder(FOLDER);
    }

    /** Like {@link #all}, but only the types that depend on injected values or on a kind of storage. */
    List<ActorType<?, ?>> withDependencies() {
        return loadFolder(REQUIRING);
    }

    /** Like {@link #all}, but only the types that have schedules. */
    List<ActorType<?, ?>> withSchedules() {
        return loadFolder(SCHEDULED);
    }

    static boolean anyHasSchedules(Set<ClassLoader> loaders) {
        return urls(loaders, SCHEDULED).findAny().isPresent();
    }

    /** Whether any type may have such dependencies. */
    static boolean anyHasDependencies(Set<ClassLoader> loaders) {
        return urls(loaders, REQUIRING).findAny().isPresent();
    }

    private List<ActorType<?, ?>> loadFolder(String folder) {
        return loadAll(listedIn(folder));
    }

    private List<ActorListing> listedIn(String folder) {
        return urls(loaders, folder)
                .flatMap(each -> listed(each, folder))
                .distinct()
                .toList();
    }

    private List<ActorType<?, ?>> loadAll(List<ActorListing> listings) {
        requireCurrent(listings);
        return listings.stream()
                .map(ActorListing::generated)
                .distinct()
                .flatMap(this::load)
                .toList();
    }

    /** Throws an {@link IllegalStateException} if another version of Casty has generated the class of an actor. */
    void requireCurrent() {
        requireCurrent(listedIn(FOLDER));
    }

    private void requireCurrent(List<ActorListing> listings) {
        var outdated = listings.stream()
                .filter(each -> !each.isCurrent())
                .map(ActorListing::generated)
                .filter(this::failsToLink)
                .sorted()
                .toList();
        if (!outdated.isEmpty()) {
            throw new IllegalStateException(GeneratedCode.describeMismatch(outdated));
        }
    }

    /** A listing alone proves nothing, because an incremental build leaves that of a deleted or renamed actor behind. */
    private boolean failsToLink(String generated) {
        return loaders.stream().anyMatch(each -> {
            try {
                Class.forName(generated, true, each);
                return false;
            } catch (ClassNotFoundException deleted) {
                return false;
            } catch (LinkageError rejected) {
                return true;
            }
        });
    }

    /** Returns the types with this stable name. There are several if more than one jar has the name. */
    List<ActorType<?, ?>> named(String stableName) {
        return loadAll(listingsOf(stableName));
    }

    private List<ActorListing> listingsOf(String stableName) {
        return urls(loaders, FOLDER + fileName(stableName))
                .flatMap(each -> {
                    try (var in = each.openStream()) {
                        return Stream.of(read(in));
                    } catch (IOException unreadable) {
                        return Stream.of();
                    }
                })
                .distinct()
                .toList();
    }

    /** Must match the processor's {@code ActorIndexWriter}. */
    private static String fileName(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8)
                .replace("%24", "$")
                .replace("*", "%2A");
    }

    private static Stream<URL> urls(Set<ClassLoader> loaders, String resource) {
        return loaders.stream().flatMap(each -> {
            try {
                return each.resources(resource).toList().stream();
            } catch (IllegalStateException closed) {
                return Stream.of();
            }
        });
    }

    private static Stream<ActorListing> listed(URL folder, String name) {
        try {
            var connection = folder.openConnection();
            if (connection instanceof JarURLConnection jar) {
                jar.setUseCaches(false);
                try (var file = jar.getJarFile()) {
                    return listed(file, Objects.requireNonNullElse(jar.getEntryName(), name));
                }
            }
            return listed(pathOf(folder.toURI()));
        } catch (IOException | URISyntaxException unreadable) {
            return Stream.of(); // a later lookup by name tries again, and reports the problem
        } catch (ProviderNotFoundException | IllegalArgumentException unsupported) {
            LoggerFactory.getLogger(ActorListings.class)
                    .warn(
                            "The actors in {} can't be listed: {}. They are still found by name, but startup neither"
                                    + " checks them nor creates their views and event log. Deploy them in a plain jar"
                                    + " or folder",
                            folder,
                            unsupported.toString());
            return Stream.of();
        }
    }

    /** A native image has its resources in a file system that must be opened first. Others share it, so it stays open. */
    private static Path pathOf(URI folder) throws IOException {
        try {
            return Path.of(folder);
        } catch (FileSystemNotFoundException notOpen) {
            try {
                return FileSystems.newFileSystem(folder, Map.of()).provider().getPath(folder);
            } catch (FileSystemAlreadyExistsException openedMeanwhile) {
                return Path.of(folder);
            }
        }
    }

    private static Stream<ActorListing> listed(JarFile jar, String folder) throws IOException {
        var found = new LinkedHashSet<ActorListing>();
        for (JarEntry each : jar.stream().toList()) {
            if (each.getName().startsWith(folder) && !each.isDirectory()) {
                try (var in = jar.getInputStream(each)) {
                    found.add(read(in));
                }
            }
        }
        return found.stream();
    }

    private static Stream<ActorListing> listed(Path folder) throws IOException {
        var found = new LinkedHashSet<ActorListing>();
        try (var files = Files.newDirectoryStream(folder, Files::isRegularFile)) {
            for (var each : files) {
                found.add(ActorListing.parse(Files.readString(each)));
            }
        }
        return found.stream();
    }

    private static ActorListing read(InputStream in) throws IOException {
        return ActorListing.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
    }

    private Stream<ActorType<?, ?>> load(String generated) {
        return classes(generated)
                .flatMap(type ->
                        accesses.stream().flatMap(access -> read(access, type)).limit(1));
    }

    /** Returns no class if the listing is stale. */
    private Stream<Class<?>> classes(String name) {
        return loaders.stream()
                .flatMap(each -> {
                    try {
                        return Stream.<Class<?>>of(Class.forName(name, true, each));
                    } catch (ClassNotFoundException | LinkageError missing) {
                        return Stream.of();
                    }
                })
                .distinct();
    }

    private static Stream<ActorType<?, ?>> read(ModuleAccess access, Class<?> generated) {
        ActorListings.class.getModule().addReads(generated.getModule());
        try {
            return Stream.of(access.typeOf(generated));
        } catch (ReflectiveOperationException hidden) {
            return Stream.of();
        }
    }

    /** Explains why no actor type with this name can be loaded, and how to fix that. */
    String explainMissing(String stableName) {
        for (var listing : listingsOf(stableName)) {
            var each = listing.generated();
            return "the actor class " + stableName + " is on the class path, but "
                    + classes(each)
                            .findFirst()
                            .map(type -> "its module " + type.getModule().getName()
                                    + " hides it: open its package to dev.casty, or let the module provide"
                                    + " dev.casty.spi.ActorTypes, as docs/errors/CASTY-0510.md shows")
                            .orElse("its generated class " + each + " is not: compile it again");
        }
        if (!CLASS_NAME.matcher(stableName).matches() || !isOnClassPath(stableName)) {
            return "there is no actor class " + stableName
                    + " on this node: deploy the application that contains it here too, or keep its former name"
                    + " with @StableName";
        }
        return "the class " + stableName + " is on the class path, but not listed as an actor: "
                + (isOnClassPath(stableName.replace('$', '_') + "Dispatch")
                        ? "keep the files in " + FOLDER + " when packaging its jar, and don't put"
                                + " @SuppressWarnings(\"CASTY-0209\") on the version that must be found"
                        : "compile it as an @Actor, with casty-processor among the annotation processors");
    }

    private boolean isOnClassPath(String className) {
        return urls(loaders, className.replace('.', '/') + ".class").findFirst().isPresent();
    }
}

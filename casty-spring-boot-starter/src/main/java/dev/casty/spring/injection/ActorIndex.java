package dev.casty.spring.injection;

import dev.casty.spi.ActorListing;
import dev.casty.spi.ActorType;
import dev.casty.spi.ModuleAccess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.util.ClassUtils;

/** Reads the index of actor types that the annotation processor writes. */
public final class ActorIndex {
    private ActorIndex() {}

    /**
     * Returns the application's actor types.
     *
     * @param onFailure receives the name of each generated class that can't be loaded, and the cause
     */
    public static List<ActorType<?, ?>> types(@Nullable ClassLoader loader, BiConsumer<String, Throwable> onFailure) {
        return listed("actors", loader, onFailure);
    }

    /** Returns the types that have schedules. As in the runtime, a stale listing is skipped. */
    static List<ActorType<?, ?>> scheduled(@Nullable ClassLoader loader) {
        return listed("scheduled", loader, (name, cause) -> {});
    }

    /** Returns the types that have a pool. */
    static List<ActorType<?, ?>> pools(@Nullable ClassLoader loader) {
        return listed("pools", loader, (name, cause) -> {}).stream()
                .filter(each -> each.pool() != null)
                .distinct()
                .toList();
    }

    private static List<ActorType<?, ?>> listed(
            String folder, @Nullable ClassLoader loader, BiConsumer<String, Throwable> onFailure) {
        var access = new ModuleAccess(MethodHandles.lookup()) {};
        var types = new ArrayList<ActorType<?, ?>>();
        try {
            var listings = new PathMatchingResourcePatternResolver(loader)
                    .getResources("classpath*:META-INF/casty/" + folder + "/*");
            for (var listing : listings) {
                var generated = ActorListing.parse(listing.getContentAsString(StandardCharsets.UTF_8))
                        .generated();
                try {
                    types.add(access.typeOf(ClassUtils.forName(generated, loader)));
                } catch (ReflectiveOperationException | LinkageError e) {
                    onFailure.accept(generated, e);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Can't read the actor index in META-INF/casty/" + folder, e);
        }
        return types;
    }
}

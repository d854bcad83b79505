package dev.casty.spring;

import dev.casty.spi.ActorConstructor;
import dev.casty.spi.ActorType;
import dev.casty.spi.ModuleAccess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.util.ClassUtils;

/** AOT hints for the constructors that Spring autowires, and for the resources that Casty reads. */
final class CastyRuntimeHints implements RuntimeHintsRegistrar {
    private static final Logger LOG = LoggerFactory.getLogger(CastyRuntimeHints.class);

    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
        hints.resources()
                .registerPattern("META-INF/casty/*/*")
                .registerPattern("db/casty-postgres/*")
                .registerPattern("db/casty-outbox/*")
                .registerPattern("dev/casty/dashboard/page/*")
                .registerPattern("META-INF/resources/webjars/preact/*/dist/preact.module.js");
        hints.proxies().registerJdkProxy(Qualifier.class);
        for (var type : actorTypes(loader)) {
            type.injectedConstructors().forEach(each -> register(hints, each));
        }
    }

    private static void register(RuntimeHints hints, ActorConstructor constructor) {
        var parameters = TypeReference.listOf(constructor.parameterTypes().toArray(Class<?>[]::new));
        hints.reflection()
                .registerType(
                        constructor.actorClass(), type -> type.withConstructor(parameters, ExecutableMode.INVOKE));
    }

    private static List<ActorType<?, ?>> actorTypes(@Nullable ClassLoader loader) {
        var access = new ModuleAccess(MethodHandles.lookup()) {};
        var types = new ArrayList<ActorType<?, ?>>();
        try {
            var listings =
                    new PathMatchingResourcePatternResolver(loader).getResources("classpath*:META-INF/casty/actors/*");
            for (var listing : listings) {
                var generated =
                        listing.getContentAsString(StandardCharsets.UTF_8).strip();
                try {
                    types.add(access.typeOf(ClassUtils.forName(generated, loader)));
                } catch (ReflectiveOperationException | LinkageError e) {
                    LOG.warn(
                            "No AOT hints are registered for {}, because it can't be loaded: {}. Its actor may be"
                                    + " missing from a native image. Rebuild the application from scratch",
                            generated,
                            e.toString());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Can't read the actor index in META-INF/casty/actors", e);
        }
        return types;
    }
}

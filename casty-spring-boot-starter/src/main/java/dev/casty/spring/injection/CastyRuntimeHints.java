package dev.casty.spring.injection;

import dev.casty.spi.ActorConstructor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;
import org.springframework.beans.factory.annotation.Qualifier;

/**
 * AOT hints for the constructors that Spring autowires. Resources need none, because each of Casty's jars lists its own
 * under {@code META-INF/native-image}.
 */
public final class CastyRuntimeHints implements RuntimeHintsRegistrar {
    private static final Logger LOG = LoggerFactory.getLogger(CastyRuntimeHints.class);

    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
        hints.proxies().registerJdkProxy(Qualifier.class);
        for (var type : ActorIndex.types(loader, CastyRuntimeHints::warn)) {
            type.injectedConstructors().forEach(each -> register(hints, each));
        }
    }

    private static void register(RuntimeHints hints, ActorConstructor constructor) {
        var parameters = TypeReference.listOf(constructor.parameterTypes().toArray(Class<?>[]::new));
        hints.reflection()
                .registerType(
                        constructor.actorClass(), type -> type.withConstructor(parameters, ExecutableMode.INVOKE));
    }

    private static void warn(String generated, Throwable cause) {
        LOG.warn(
                "No AOT hints are registered for {}, because it can't be loaded: {}. Its actor may be missing from a"
                        + " native image. Rebuild the application from scratch",
                generated,
                cause.toString());
    }
}

package dev.casty.spring;

import dev.casty.cluster.FailureDescriber;
import dev.casty.spring.web.DeclaredStatus;
import java.util.Map;

/**
 * Preserves the HTTP status of an exception that a clustered actor can't send to its caller. It is public only because
 * {@link java.util.ServiceLoader} requires that; applications don't use it.
 *
 * @since 0.1.0
 */
public final class HttpStatusDescriber implements FailureDescriber {
    private final boolean hasSpringWeb = hasSpringWeb();

    /** Creates the describer. */
    public HttpStatusDescriber() {}

    /** Uses nothing from Spring, because every node loads this class if the starter's jar is on its class path. */
    private static boolean hasSpringWeb() {
        try {
            Class.forName("org.springframework.web.ErrorResponse", false, HttpStatusDescriber.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException | LinkageError _) {
            return false;
        }
    }

    @Override
    public Map<String, String> describe(Throwable exception) {
        return hasSpringWeb
                ? DeclaredStatus.inPlaceOf(exception)
                        .map(DeclaredStatus::toAttributes)
                        .orElse(Map.of())
                : Map.of();
    }
}

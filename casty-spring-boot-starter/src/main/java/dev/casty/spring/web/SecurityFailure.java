package dev.casty.spring.web;

import java.util.Optional;
import org.springframework.http.HttpStatus;

/** The exceptions that Spring Security's filters answer. They are known by name, because that library is optional. */
enum SecurityFailure {
    UNAUTHENTICATED("org.springframework.security.core.AuthenticationException", HttpStatus.UNAUTHORIZED),
    DENIED("org.springframework.security.access.AccessDeniedException", HttpStatus.FORBIDDEN);

    private final String className;
    private final HttpStatus status;

    SecurityFailure(String className, HttpStatus status) {
        this.className = className;
        this.status = status;
    }

    /** Returns the status with which Spring Security usually responds. */
    HttpStatus status() {
        return status;
    }

    static Optional<SecurityFailure> of(Throwable exception) {
        for (Class<?> type = exception.getClass(); type != null; type = type.getSuperclass()) {
            for (var each : values()) {
                if (each.className.equals(type.getName())) {
                    return Optional.of(each);
                }
            }
        }
        return Optional.empty();
    }

    static Optional<SecurityFailure> inChainOf(Throwable exception) {
        return DeclaredStatus.chain(exception)
                .flatMap(each -> of(each).stream())
                .findFirst();
    }

    /** Returns whether the response is left to Spring Security, which a declared status prevents. */
    static boolean decides(Throwable exception) {
        return inChainOf(exception).isPresent()
                && DeclaredStatus.inChainOf(exception).isEmpty();
    }
}

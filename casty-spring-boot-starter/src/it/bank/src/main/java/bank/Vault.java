package bank;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import org.springframework.security.access.AccessDeniedException;

/** Refuses strangers with Spring Security's exception, and its owner with the application's. */
@Actor
@Keyed("vault")
final class Vault {
    record Open(String user) {}

    static final class TimeLockException extends RuntimeException {
        TimeLockException(String message) {
            super(message);
        }
    }

    private final String owner;

    Vault(String owner) {
        this.owner = owner;
    }

    @On
    void open(Open open, VaultContext ctx) {
        if (open.user().equals(owner)) {
            ctx.refuse(new TimeLockException("locked until morning"));
        } else {
            ctx.refuse(new AccessDeniedException(open.user() + " is not the owner"));
        }
    }
}

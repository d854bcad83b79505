package bank;

import dev.casty.ActorSystem;
import java.security.Principal;
import org.springframework.http.ResponseEntity;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** A controller with a catch-all exception handler. */
@RestController
class Vaults {
    private final ActorSystem system;

    Vaults(ActorSystem system) {
        this.system = system;
    }

    @GetMapping("/vaults/{owner}")
    void open(@PathVariable String owner, Principal user) {
        VaultRef.of(system, owner).ask(new Vault.Open(user.getName()));
    }

    @ExceptionHandler
    ResponseEntity<String> locked(Vault.TimeLockException e) {
        return ResponseEntity.status(423).body(e.getMessage());
    }

    @ExceptionHandler
    void leaveToSecurity(AccessDeniedException e) {
        throw e;
    }

    @ExceptionHandler
    ResponseEntity<String> unexpected(Exception e) {
        return ResponseEntity.internalServerError().body("unexpected");
    }
}

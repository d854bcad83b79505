package dev.casty.spring;

import dev.casty.ActorStoppedException;
import dev.casty.ActorSystem;
import dev.casty.AskException;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** An application as a user would write it. */
@SpringBootApplication
class Shop {
    @Bean
    Till.Bank bank() {
        return (customer, cents) -> {
            if (cents > 1000) {
                throw new Till.RefusedException("the limit is 1000");
            }
            if (cents < 0) {
                throw new IllegalStateException("secret of " + customer);
            }
            return customer + " paid " + cents;
        };
    }

    @RestController
    static class Payments {
        private final ActorSystem system;

        Payments(ActorSystem system) {
            this.system = system;
        }

        @PostMapping("/pay/{customer}/{cents}")
        String pay(@PathVariable("customer") String customer, @PathVariable("cents") int cents) {
            return system.actor(customer, TillRef.spec(customer)).ask(new Till.Charge(cents));
        }

        @PostMapping("/own-status")
        String ownStatus() {
            try {
                return pay("eve", 5000);
            } catch (AskException e) {
                throw new ResponseStatusException(HttpStatus.BAD_REQUEST, "invalid", e);
            }
        }

        @PostMapping("/stopped")
        String stopped() {
            throw new ActorStoppedException("/eve has stopped", null, false);
        }

        @PostMapping("/stopped-after-stashing")
        String stoppedAfterStashing() {
            throw new ActorStoppedException("/eve has stopped", null, true);
        }
    }
}

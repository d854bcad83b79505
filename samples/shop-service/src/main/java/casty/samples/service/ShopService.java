package casty.samples.service;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** A web shop whose carts are durable actors. */
@SpringBootApplication
class ShopService {
    public static void main(String[] args) {
        SpringApplication.run(ShopService.class, args);
    }

    /** A stub that declines charges above 100 euros. A real implementation would call the bank's API. */
    @Bean
    Bank bank() {
        Map<String, String> receipts = new ConcurrentHashMap<>();
        return (key, customer, cents) -> {
            if (cents > 10_000) {
                throw new RefusedException("the bank refuses more than 100 euros");
            }
            return receipts.computeIfAbsent(key, _ -> "receipt for " + customer + ", " + cents + " cents");
        };
    }
}

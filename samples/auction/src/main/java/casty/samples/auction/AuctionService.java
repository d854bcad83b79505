package casty.samples.auction;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

@SpringBootApplication
class AuctionService {
    public static void main(String[] args) {
        SpringApplication.run(AuctionService.class, args);
    }

    /** A stand-in that is down for the last ten seconds of every minute. */
    @Bean
    Cashier.PaymentProvider paymentProvider() {
        return (idempotencyKey, user, cents) -> {
            if (System.currentTimeMillis() % 60_000 >= 50_000) {
                throw new IllegalStateException("The payment provider is down");
            }
        };
    }
}

package casty.samples.billing;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

@SpringBootApplication
class BillingService {
    public static void main(String[] args) {
        SpringApplication.run(BillingService.class, args);
    }

    /** A stand-in that declines the card of every customer whose id starts with x. */
    @Bean
    PaymentProvider paymentProvider() {
        return new PaymentProvider() {
            @Override
            public boolean charge(String idempotencyKey, String customer, int cents) {
                return !customer.startsWith("x");
            }

            @Override
            public void refund(String idempotencyKey) {
                // The stand-in moves no money.
            }
        };
    }
}

package casty.samples.auction;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

/** The main class of an {@link Instance}: the service, connected to the test's {@link PaymentServer}. */
class StagedService {
    public static void main(String[] args) {
        ProcessHandle.current()
                .parent()
                .orElseThrow()
                .onExit()
                .thenRun(() -> Runtime.getRuntime().halt(1));
        SpringApplication.from(AuctionService::main).with(StagedService.class).run(args);
    }

    @Bean
    @Primary
    Cashier.PaymentProvider paymentClient(@Value("${payments.port}") int port) {
        return (idempotencyKey, user, cents) -> {
            var response = new Client(port).send("POST", "/charges", idempotencyKey, cents);
            if (response.status() == 422) {
                throw new RefusedException("The amount exceeds the merchant's limit");
            } else if (response.status() != 204) {
                throw new IllegalStateException("The payment provider returned " + response.status());
            }
        };
    }
}

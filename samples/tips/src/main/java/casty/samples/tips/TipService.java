package casty.samples.tips;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Readers tip authors, and every user has an email address of their own. */
@SpringBootApplication
public class TipService {
    public static void main(String[] args) {
        SpringApplication.run(TipService.class, args);
    }
}

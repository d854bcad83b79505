package dev.casty.dashboard;

import dev.casty.depth.Browser;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.ConnectException;
import java.nio.file.Path;

/** Stages five minutes of traffic with a payment outage, and saves the overview: {@code GuidePicture docs/dashboard.webp}. */
final class GuidePicture {
    private static final int SECONDS = 295;

    private GuidePicture() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        try (var browser = Browser.start();
                var payments = new Payments()) {
            long start = System.currentTimeMillis();
            for (int second = 0; second < SECONDS; second++) {
                act(payments, second);
                Thread.sleep(Math.max(0, start + (second + 1) * 1_000L - System.currentTimeMillis()));
            }
            browser.setViewport(1280, 1080, false);
            browser.open(payments.dashboard.address().resolve("#/overview?minutes=5"));
            for (int second = SECONDS; second < SECONDS + 60 && !browser.text().contains("failing"); second++) {
                act(payments, second);
                Thread.sleep(1_000);
            }
            browser.screenshot(Path.of(args[0]));
        }
    }

    private static void act(Payments payments, int second) {
        for (int i = 0; i < 60 + 20 * Math.sin(second / 25.0); i++) {
            payments.system
                    .actor("cart-" + (second * 7 + i), CartRef.spec())
                    .ask(new Cart.Add("pen", 1, BigDecimal.ONE));
        }
        if (second == 70) {
            payments.placeFailing(new IllegalArgumentException("a card number has 16 digits, not 4"), "linus");
        } else if (second == 180) {
            payments.failure = new IllegalStateException("charge failed", new ConnectException("Connection refused"));
        } else if (second % 3 == 0) {
            payments.place(String.valueOf(second));
        }
    }
}

package dev.casty.tests.scale;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/** A large document that is reviewed after a delay. */
@Actor
@Durable
@Keyed(value = "scan", idle = "1h")
final class Scan {
    static final int COUNT = 400;
    static final CountDownLatch UNREVIEWED = new CountDownLatch(COUNT);

    record Save(int bytes, Duration delay) {}

    record IsReviewed() {}

    record Review() {}

    byte[] content = {};
    boolean isReviewed;

    Scan(int number) {}

    @On
    int save(Save order, ScanContext ctx) {
        content = new byte[order.bytes()];
        ctx.remind("review", order.delay(), new Review());
        ctx.stop();
        return content.length;
    }

    @On
    boolean isReviewed(IsReviewed query) {
        return isReviewed;
    }

    @On
    void review(Review order) {
        if (!isReviewed) {
            isReviewed = true;
            UNREVIEWED.countDown();
        }
    }
}

package casty.samples.billing;

import dev.casty.annotation.Ignores;
import dev.casty.annotation.On;
import dev.casty.annotation.OnRebuild;
import dev.casty.annotation.Projection;
import dev.casty.stream.Logged;
import java.time.YearMonth;
import java.time.ZoneOffset;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

// region projection
@Component
@Projection(value = "revenue", of = Subscription.class)
@Ignores(Subscription.Suspended.class)
record Revenue(JdbcClient db) {
    @On
    void invoiced(Logged<Subscription.Invoiced> invoice) {
        var month = YearMonth.from(invoice.time().atOffset(ZoneOffset.UTC));
        db.sql("INSERT INTO revenue VALUES (?, ?) ON CONFLICT (month) DO UPDATE SET cents = revenue.cents +"
                        + " excluded.cents")
                .params(month.toString(), invoice.event().cents())
                .update();
    }

    @OnRebuild
    void clear() {
        db.sql("DELETE FROM revenue").update();
    }
}
// endregion projection

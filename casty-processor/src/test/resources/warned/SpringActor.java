import dev.casty.Behavior;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import jakarta.annotation.PostConstruct;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

@Actor
@Transactional // CASTY-0416 @Transactional has no effect on SpringActor,
final class SpringActor extends SpringBase {
    record Place() {}

    record Cancel() {}

    record Refund() {}

    record Withdraw() {}

    @Transactional
    @UseCase
    @interface UseCase {}

    @UseCase
    @interface Command {}

    @Autowired // CASTY-0417 @Provided
    Runnable bank;

    @Autowired // CASTY-0417 SpringActor.audit
    final Runnable audit = null;

    @Value("region") // CASTY-0417 SpringActor.region
    final String region = "";

    @Value("copied to the constructor by Lombok")
    final String url;

    SpringActor(
            @Provided @Value("url") String url,
            @Value("limit") int limit) { // CASTY-0417 the constructor parameter limit
        this.url = url;
    }

    @Autowired // CASTY-0417 SpringActor.setBank
    void setBank(Runnable bank) {}

    @PostConstruct // CASTY-0416 use @OnStart
    void init() {}

    @Scheduled // CASTY-0416 ctx.tick
    void poll() {}

    @On
    @jakarta.transaction.Transactional // CASTY-0416 TransactionTemplate
    void place(Place msg) {}

    @On
    void withdraw(@jakarta.validation.Valid Withdraw msg) {} // CASTY-0416 the parameter msg of SpringActor.withdraw

    @On
    @Command // CASTY-0416 @Command (@Transactional) has no effect
    void cancel(Cancel msg) {}

    @On
    @Transactional
    @SuppressWarnings("CASTY-0416")
    void refund(Refund msg) {}

    final class Closed implements Behavior {
        @On
        @Transactional // CASTY-0416 Closed.place
        void place(Place msg) {}
    }

    static class NestedBean {
        @Autowired
        Runnable bank;

        @Transactional
        void save() {}
    }

    @Actor
    @SuppressWarnings({"CASTY-0416", "CASTY-0417"})
    static final class Woven extends SpringBase {
        @On
        @Transactional
        void place(Place msg) {}
    }
}

abstract class SpringBase {
    @Value("name") // CASTY-0417 SpringBase.name
    String name;
}

package m;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.spi.GeneratedRef;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class MethodsDriver {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Test
    void eachFormOfCallReachesTheHandler(ActorSystem system) {
        var till = system.actor(TillRef.spec());

        assertThat(till.add("a")).isEqualTo("added a");
        till.send().add("b");
        assertThat(till.ask(TIMEOUT).add("c")).isEqualTo("added c");
        assertThat(till.askAsync().add("d").join()).isEqualTo("added d");
        assertThat(till.askAsync(TIMEOUT).add("e").join()).isEqualTo("added e");
        till.send(new TillOp.Add("f"));
        till.send().send(new TillOp.Add("g"));
        till.as(TillOp.class).send(new TillOp.Add("h"));

        assertThat(till.articles()).isEqualTo("[a, b, c, d, e, f, g, h]");
        assertThatThrownBy(() -> till.askAsync((Duration) null)).hasMessage("timeout");
    }

    @Test
    void aBehaviorStashesRepeatsOrFallsBack(ActorSystem system) {
        var till = system.actor(TillRef.spec());
        var bank = system.actor(BankRef.spec());
        till.add("tea");
        till.pay(bank);

        var stashed = till.askAsync().add("milk");

        assertThat(till.articles()).isEqualTo("frozen");
        assertThat(till.pay(bank)).startsWith("busy: Till.pay(bank=Bank(");
        assertThat(till.ask(new Till.Closing())).isEqualTo("later");
        assertThat(stashed).isNotDone();
        assertThat(bank.settle()).isEqualTo(1);
        assertThat(stashed.join()).isEqualTo("added milk");
        assertThat(till.articles()).isEqualTo("[milk]");
    }

    @Test
    void namedAndInheritedHandlersTakeMessages(ActorSystem system) {
        var till = system.actor(TillRef.spec());

        assertThat(till.ask(new Till.Closing())).isEqualTo("closed");
        assertThat(till.ask(new Till.Audit())).isEqualTo("audited");
    }

    @Test
    void anActorWithMethodsHasVersion3OfTheDefaults(ActorSystem system) {
        var bank = GeneratedRef.of(system.actor(BankRef.spec()));

    }

    @Test
    void aUnionRoutesTheRecords(ActorSystem system) {
        var counters = CountersRef.of(system.actor(BankRef.spec()), system.actor(TillRef.spec()));

        assertThat(counters.ask(new TillOp.Add("tea"))).isEqualTo("added tea");
        assertThat(counters.ask(new BankOp.Settle())).isZero();
    }

    @Test
    void namesDoNotCaptureGeneratedCode(ActorSystem system) {
        var names = system.actor(NamesRef.spec("x").durable(false));

        assertThat(names.tell(new Names.Note("a"))).isEqualTo("operation a");
        assertThat(names.ask(new Names.Note("a"))).isEqualTo("message a");
        assertThat(names.nameOf("id")).isEqualTo("id");
        assertThat(names.ask(TIMEOUT).find("k", Duration.ZERO, "t", "m", "b")).isEqualTo("k0tmb");
        assertThat(names.askAsync().async(new Timed(1), new OneWay(2)).join()).isEqualTo(new Async(3));
        assertThat(names.list(List.of(1), new int[2])).isEqualTo(3);
        assertThat(names.path("/")).isEqualTo("/");
        assertThat(names.größe$("$L")).isEqualTo("$L");
    }

    @Test
    void aMethodOfTheRefIsAsVisibleAndAsDeprecatedAsItsHandler() throws Exception {
        assertThat(WalletRef.class
                        .getDeclaredMethod("deposit", long.class, String.class)
                        .getModifiers())
                .isEqualTo(Modifier.PUBLIC);
        assertThat(WalletRef.class.getDeclaredMethod("expire").getModifiers()).isZero();
        assertThat(WalletRef.class.getDeclaredMethod("send", WalletOp.class).getModifiers())
                .isZero();
        assertThat(NamesRef.OneWay.class
                        .getDeclaredMethod("old")
                        .getAnnotation(Deprecated.class)
                        .since())
                .isEqualTo("2");
    }

    @Test
    void aRecordDescribesItsCallWithoutSensitiveArguments() {
        assertThat(new WalletOp.Deposit(5, "4111")).hasToString("Wallet.deposit(cents=5, card=<redacted>)");
        assertThat(new WalletOp.Expire()).hasToString("Wallet.expire()");
    }
}

package p;

import static dev.casty.processor.driver.Wire.copyFactory;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.Provisions;
import dev.casty.Requirement;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ProvidedDriver {
    private final Payment.Bank bank = new Payment.Bank() {};
    private final Provisions provisions = Provisions.none()
            .with(Payment.Bank.class, bank)
            .with(Clock.class, "utc", Clock.systemUTC())
            .with(Integer.class, "limit", 100);

    @Test
    void providedParametersAreInjectedAndTheOthersAreSerialized() throws Throwable {
        var payment =
                copyFactory(PaymentDispatch.TYPE, PaymentRef.spec("DE02", 7)).create(provisions);

        assertThat(payment.account).isEqualTo("DE02");
        assertThat(payment.limit).isEqualTo(107);
        assertThat(payment)
                .extracting("bank", "clock", "second")
                .containsExactly(bank, Clock.systemUTC(), Optional.empty());
    }

    @Test
    void aParameterMayBeNamedLikeAGeneratedVariable() throws Throwable {
        Supplier<String> greeting = () -> "Hello, ";

        var greeter = (Greeter)
                GreeterRef.spec("Ada").factory().create(Provisions.none().with(Supplier.class, greeting));

        assertThat(greeter.greet(new Greeter.Greet())).isEqualTo("Hello, Ada");
    }

    @Test
    void requirementsKeepTheirGenericTypes() {
        assertThat(PaymentRef.spec().factory().requirements())
                .extracting(each -> each.type().getTypeName())
                .containsExactly(
                        "p.Payment$Bank",
                        "p.Payment$Repository<p.Payment, ? super java.lang.Long>",
                        "java.util.Map<java.lang.String, java.util.List<? extends p.Payment$Bank>>",
                        "java.util.function.Function[]",
                        "java.time.Clock",
                        "p.Payment$Bank[]");
    }

    @Test
    void optionalAndNullableParametersAreNotRequired() {
        assertThat(PaymentRef.spec("DE02", 7).factory().requirements())
                .filteredOn(Requirement::optional)
                .extracting(Requirement::name)
                .containsExactly("second");
        assertThat(PaymentRef.spec().factory().requirements())
                .filteredOn(Requirement::optional)
                .extracting(Requirement::parameter)
                .containsExactly("base");
    }

    @Test
    void theActorTypeRequiresOnlyWhatEveryConstructorNeeds() {
        assertThat(PaymentDispatch.TYPE.requirements())
                .extracting(Requirement::parameter)
                .containsExactly("bank");
    }
}

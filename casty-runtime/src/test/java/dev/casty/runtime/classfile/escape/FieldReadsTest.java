package dev.casty.runtime.classfile.escape;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FieldReadsTest {
    /** None of its code is run. */
    static final class Till {
        Consumer<Long> service = _ -> {};
        long balance;

        void forwards(long amount) {
            service.accept(amount);
        }

        void reads() {
            service.accept(balance);
        }

        void readsInCallee() {
            reads();
        }

        void readsInLambda(List<Long> amounts) {
            amounts.forEach(each -> service.accept(each + balance));
        }
    }

    /** Stands for the generated class, which stores only the balance. */
    static final class TillState {
        long balanceOf(Till till) {
            return till.balance;
        }
    }

    @ParameterizedTest
    @CsvSource({"forwards,false", "reads,true", "readsInCallee,true", "readsInLambda,true", "unknown,true"})
    void aHandlerMayReadWhatAnyOfItsCodeReads(String handler, boolean expected) {
        assertThat(FieldReads.mayReadStoredField(Till.class, TillState.class, handler))
                .isEqualTo(expected);
    }
}

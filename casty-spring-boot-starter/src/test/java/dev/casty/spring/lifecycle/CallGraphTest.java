package dev.casty.spring.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionCallback;
import org.springframework.transaction.support.TransactionTemplate;

class CallGraphTest {
    static class Helper {
        void flush() {}
    }

    static class Bean {
        final List<String> collected = new ArrayList<>();
        ActorSystem system;
        Consumer<String> consumer;
        TransactionCallback<String> callback;
        TransactionTemplate transactions;
        Helper helper;
        PrintWriter writer;
        String[] names;

        void onlyItsOwnData() {
            transactions.executeWithoutResult(status -> clear());
        }

        void clear() {
            collected.clear();
        }

        void lambda() {
            collected.forEach(_ -> system.health());
        }

        void methodReference() {
            collected.forEach(this::report);
        }

        void report(String item) {
            system.health();
        }

        void arrays() {
            names = names.clone();
        }

        void storedFunction() {
            collected.forEach(consumer);
        }

        void storedCallback() {
            transactions.execute(callback);
        }

        void anonymousClass() {
            transactions.execute(new TransactionCallback<String>() {
                @Override
                public String doInTransaction(TransactionStatus status) {
                    return system.name();
                }
            });
        }

        void libraryObject() {
            writer.flush();
        }

        void overridableMethod() {
            helper.flush();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "onlyItsOwnData,false",
        "arrays,false",
        "lambda,true",
        "methodReference,true",
        "libraryObject,true",
        "storedFunction,true",
        "storedCallback,true",
        "anonymousClass,true",
        "overridableMethod,true"
    })
    void aMethodMayReachActorsUnlessAllOfItsCodeIsKnown(String method, boolean expected) {
        assertThat(new CallGraph(List.of(Bean.class)).mayReachActors(Bean.class, List.of(method)))
                .isEqualTo(expected);
    }
}

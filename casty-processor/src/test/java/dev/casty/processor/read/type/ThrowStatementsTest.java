package dev.casty.processor.read.type;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ThrowStatementsTest {
    @Test
    void findsExceptionsThatAreThrownOrPassedToFail() {
        assertThat(ThrowStatements.namesIn("""
            if (left < 0) throw new OutOfStock(left);
            throw new shop.Closed();
            asker.fail(new Declined("no"));
            return CompletableFuture.failedFuture( new Ärger());
            """)).containsExactly("OutOfStock", "shop.Closed", "Declined", "Ärger");
    }

    @Test
    void ignoresCommentsLiteralsAndOtherInstantiations() {
        assertThat(ThrowStatements.namesIn("""
            // throw new A();
            /* throw new B();
             * throw new C(); */
            var text = "throw new D()" + '"' + "\\" throw new E()" + '\\'';
            var block = \"""
                    "throw new F()"
                    \""";
            var list = new ArrayList<String>();
            throw known;
            throw new H<>();
            """)).isEmpty();
    }

    @Test
    void aLongFileIsReadToItsEnd() {
        var comment = "/*" + " throw new A();\n".repeat(100_000) + "*/";
        var text = "\"" + "\\\\".repeat(100_000) + "\"";
        assertThat(ThrowStatements.namesIn(comment + text + "throw new B();")).containsExactly("B");
    }
}

package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** ECJ lists some members by name. Code that relied on their order would swap values without a compile error. */
class MemberOrderTest {
    @TempDir
    Path temp;

    @ParameterizedTest
    @EnumSource
    void aRowIsRebuiltInTheOrderOfItsConstructor(Compiler compiler) {
        assertThat(generated(compiler)).contains("{row.owed(), row.invoiced(), row.status()}");
    }

    @ParameterizedTest
    @EnumSource
    void aPrecompiledEnumKeepsTheStableNameOfEachConstant(Compiler compiler) {
        assertThat(generated(compiler))
                .containsIgnoringWhitespaces("case \"OPEN\" -> \"unpaid\";")
                .doesNotContain("\"CLOSED\", \"unpaid\"");
    }

    private String generated(Compiler compiler) {
        var library = temp.resolve("library");
        var status = new Sources(temp).add("money/Status.java", """
            package money;
            public enum Status { @dev.casty.annotation.StableName("unpaid") OPEN, CLOSED }
            """);
        compiler.compile(status.files(), library, Compiler.libraries());
        var account = new Sources(temp).add("bank/Account.java", """
            package bank;
            import dev.casty.annotation.*;
            @Actor @Durable @Keyed("account") final class Account {
                record Close() {}
                record Row(long owed, long invoiced, money.Status status) {}
                money.Status status = money.Status.OPEN;
                Account(String id) {}
                @On void close(Close order) {}
                @View Row row() { return new Row(1, 2, status); }
            }
            """);
        var classPath = Stream.concat(Stream.of(library), Compiler.libraries().stream());

        var compiled = compiler.compile(account.files(), temp.resolve("out"), classPath.toList());

        assertThat(compiled.errors()).isEmpty();
        return String.join("\n", compiled.generated().values());
    }
}

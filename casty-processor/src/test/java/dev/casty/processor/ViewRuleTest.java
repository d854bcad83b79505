package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ViewRuleTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void unaffectedByMustNameAnExistingMigration(int version, @TempDir Path temp) {
        var sources = new Sources(temp).add("shop/Member.java", """
            package shop;
            import dev.casty.annotation.*;
            @Actor @Durable @Keyed("member") final class Member {
                record Row(@Indexed String city) {}
                String city = "";
                Member(int number) {}
                @On void move(String to) { city = to; }
                @View(unaffectedBy = %d) Row row() { return new Row(city); }
            }
            """.formatted(version));

        var compiled = Compiler.JAVAC.compile(
                sources.files(), temp.resolve("out"), Compiler.libraries(), List.of(new CastyProcessor()), List.of());

        assertThat(compiled.diagnostics())
                .map(each -> each.getMessage(Locale.ROOT))
                .anySatisfy(each -> assertThat(each).contains("CASTY-0761", "unaffectedBy has " + version));
    }
}

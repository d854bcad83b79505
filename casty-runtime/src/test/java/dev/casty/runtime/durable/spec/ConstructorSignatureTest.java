package dev.casty.runtime.durable.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which constructor is chosen for arguments from another version of the application. */
class ConstructorSignatureTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        int limit                                | int limit                 | int limit
        int limit, java.lang.String shop         | int limit                 | int limit
        java.lang.String shop, int limit         | long limit                | long limit
        int limit                                | int limit, java.util.Optional shop | int limit, java.util.Optional shop
        int limit                                | int limit, java.lang.String shop | none
        int limit                                | int limit, java.lang.String shop; int limit | int limit
        int limit, java.lang.String shop         | int limit; int limit, java.lang.String shop, java.util.Optional zone | int limit, java.lang.String shop, java.util.Optional zone
        int limit                                | int most                  | none
        """)
    void theSatisfiedConstructorThatUsesMostArgumentsIsChosen(String sent, String here, String chosen) {
        assertThat(ConstructorSignature.bestMatch(List.of(here.split("; ")), ConstructorSignature.parse(sent))
                        .map(ConstructorSignature::signature)
                        .orElse("none"))
                .isEqualTo(chosen);
    }
}

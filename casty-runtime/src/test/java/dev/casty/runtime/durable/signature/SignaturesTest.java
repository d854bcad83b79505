package dev.casty.runtime.durable.signature;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.codec.CodecException;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SignaturesTest {
    private static final String LETTERS = "ZITX.[?{(<)>:\"\\#0123;ab";

    @ParameterizedTest
    @CsvSource({
        "I, J",
        "I, D",
        "J, E",
        "F, D",
        "C, I",
        "X, [I",
        "T, e",
        "e, T",
        "T, r",
        "?I, [J",
        "[T, ?T",
        "., i",
        "l, .",
        "i, '\"x.Codec\"'",
        "(a:I), (b:T)",
        "(a:Ib:T), (b:T)",
        "<A:()B:(n:I)>, <B:(n:J)>",
        "<L:()N:(l:#0;)>, <L:()N:(l:#0;r:#0;)>",
        "(a:(n:I)b:#1;), (a:(n:J)b:(n:D))"
    })
    void compatibleTypesAreReadable(String written, String read) {
        assertThatCode(() -> Signatures.requireReadable(written, read)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource({
        "l, i, 'it was written as LocalDateTime, but is now Instant'",
        "d, J, 'it was written as LocalDate, but is now long'",
        "E, u, 'it was written as BigDecimal, but is now Duration'",
        "I, C, 'it was written as int, but is now char'",
        "A, r, 'it was written as URI, but is now ZoneId'",
        "'\"x.A\"', T, 'it was written as the output of x.A, but is now String'",
        "'\"x.A\"', '\"x.B\"', 'it was written as the output of x.A, but is now the output of x.B'",
        "{TI, '(x:I)', 'it was written as Map<String, int>, but is now record'",
        "<A:()>, '()', 'it was written as sealed type, but is now record'",
        "{d[l, {d[i, 'an element of a value was written as LocalDateTime, but is now Instant'",
        "<L:()N:(l:#0;v:l)>, <L:()N:(l:#0;v:i)>, 'v of N was written as LocalDateTime, but is now Instant'",
        "(a:(t:l)b:#1;), (a:(s:i)b:(t:i)), 't of b was written as LocalDateTime, but is now Instant'"
    })
    void incompatibleTypesAreRejected(String written, String read, String reason) {
        assertThatThrownBy(() -> Signatures.requireReadable(written, read))
                .isInstanceOf(CodecException.class)
                .hasMessage(reason);
    }

    @Test
    void concatenatedSignaturesAreSplit() {
        assertThat(Signatures.split("I[(a\\:b:Ic:#0;)\"x.Codec\".{T?e"))
                .containsExactly("I", "[(a\\:b:Ic:#0;)", "\"x.Codec\"", ".", "{T?e");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[",
                "(a",
                "(a:",
                "(a:I",
                "#0;",
                "(a:#1;)",
                "(a:#99999999999;)",
                "(a:#x;)",
                "\"x",
                "\"x\\",
                "%",
                "{T"
            })
    void malformedSignaturesAreRejected(String text) {
        assertThatThrownBy(() -> Signatures.end(text, 0)).isInstanceOf(CodecException.class);
    }

    @Test
    void theCostOfAnUntrustedSignatureIsBounded() {
        var chain = new StringBuilder("(a:()");
        for (int i = 1; i < 100_000; i++) {
            chain.append('b').append(i).append(":(n:#").append(i).append(";)");
        }
        var tree = "(n:#0;)";
        assertThatThrownBy(() -> Signatures.end("[".repeat(1_000_000), 0)).isInstanceOf(CodecException.class);
        assertThatThrownBy(() -> Signatures.requireReadable(chain + "n:#99999;)", tree))
                .isInstanceOf(CodecException.class);
    }

    @Test
    void signaturesKeepTheirMarksWhenTheyAreJoined() {
        var all = List.of("I|", "(cents:Iemail:T)|*0.email:", "T|*:", "[T|");
        var joined = JoinedSignatures.of(all);

        assertThat(joined.types()).isEqualTo("I(cents:Iemail:T)T[T");
        assertThat(joined.split(all)).isEqualTo(all);
        assertThat(joined.split(List.of(".", "T|", "T|", "[I|"))).isEqualTo(all);
    }

    @Test
    void anyMarksAreParsedOrRejected() {
        var letters = "|*!-?=~%0129.:a\\";
        Seeds.forEach(Depth.scaled(20_000), seed -> {
            var random = new Random(seed);
            var text = new StringBuilder("(a:(a:I))|");
            random.ints(random.nextInt(12), 0, letters.length()).forEach(each -> text.append(letters.charAt(each)));
            try {
                assertThat(MarkedType.parse(text.toString()).hasMarks()).isTrue();
            } catch (CodecException refused) {
                assertThat(refused).hasMessageContaining("signature");
            }
        });
    }

    @Test
    void anyStringIsParsedOrRejected() {
        Seeds.forEach(Depth.scaled(200_000), seed -> {
            var random = new Random(seed);
            var text = new StringBuilder();
            for (int left = random.nextInt(12); left > 0; left--) {
                text.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
            }
            try {
                var all = Signatures.split(text.toString());
                assertThat(String.join("", all)).isEqualTo(text.toString());
                all.forEach(each -> Signatures.requireReadable(each, each));
            } catch (CodecException refused) {
                assertThat(refused).hasMessageContaining("expected the signature of a type");
            }
        });
    }
}

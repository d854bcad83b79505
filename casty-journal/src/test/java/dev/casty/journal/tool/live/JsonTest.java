package dev.casty.journal.tool.live;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JsonTest {
    @Test
    void aValueIsPrintedWithItsExactNumbersAndItsKeysInOrder() {
        var value = "{\"z\": [9007199254740993, -0.0, 0.1, 1.0E10, 2.0], \"a\": {\"b\": [], \"c\": {}, \"d\": null}}";

        assertThat(Json.literal(Json.MAPPER.readTree("{\"value\":" + value + "}"), "value"))
                .isEqualTo(value);
    }

    @Test
    void aValueCannotControlTheTerminal() {
        var value = "\"\\u001b[2J\\u009b\\u202e\"";
        var object = Json.MAPPER.readTree("{\"value\":" + value + "}");

        assertThat(Json.literal(object, "value")).isEqualTo(value);
        assertThat('"' + Json.text(object, "value") + '"').isEqualTo(value);
    }

    @Test
    void aMissingOrNullFieldIsEmpty() {
        var object = Json.MAPPER.readTree("{\"null\": null}");

        for (var field : new String[] {"null", "missing"}) {
            assertThat(Json.has(object, field)).isFalse();
            assertThat(Json.texts(object, field)).isEmpty();
            assertThat(Json.number(object, field)).isZero();
        }
    }

    /** The dashboard writes such numbers as strings, because JavaScript would round them. */
    @Test
    void aLargeNumberIsReadFromAString() {
        assertThat(Json.number(Json.MAPPER.readTree("{\"n\": \"9007199254740993\"}"), "n"))
                .isEqualTo(9_007_199_254_740_993L);
    }
}

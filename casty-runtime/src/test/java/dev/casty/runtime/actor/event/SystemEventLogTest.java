package dev.casty.runtime.actor.event;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SystemEventLogTest {
    @Test
    void lineBreaksAndTerminalControlsAreEscaped() {
        assertThat(SystemEventLog.oneLine("a\r\nb\u001b[2J\u009b\u0085\u2028\u2029"))
                .isEqualTo("a\\r\\nb\\u001b[2J\\u009b\\u0085\\u2028\\u2029");
    }

    @Test
    void otherTextIsUnchanged() {
        var text = "/cart-Zoë\tC:\\temp 100% 🛒";

        assertThat(SystemEventLog.oneLine(text)).isEqualTo(text);
    }
}

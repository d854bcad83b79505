package dev.casty.lint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compiles the examples on the pages of the warnings. {@code -Dcasty.rewrite=true} updates their messages. */
@Slow
class PagesTest {
    private static final Pattern MESSAGE = Pattern.compile("(?<=## Message\n\n```text\n).*?(?=```)", Pattern.DOTALL);
    private static final Pattern SOURCE = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0601", "0602", "0603", "0604", "0605", "0606", "0607", "0608", "0610", "0611", "0612", "0613", "0614",
                "0615", "0616", "0617", "0618", "0619", "0620", "0621"
            })
    void theFailingExampleGetsTheDocumentedWarningAndTheFixedOneNone(String code) throws IOException {
        var page = Path.of("..", "docs", "errors", "CASTY-" + code + ".md");
        var text = Files.readString(page);
        int fixed = text.indexOf("## Fixed");
        assertThat(code(text.substring(fixed)).compile(folder)).isEmpty();

        var messages = code(text.substring(0, fixed)).compile(folder);
        assertThat(messages).hasSize(1);
        var printed = messages.get(0).text() + "\n";
        if (Boolean.getBoolean("casty.rewrite")) {
            Files.writeString(page, MESSAGE.matcher(text).replaceFirst(_ -> Matcher.quoteReplacement(printed)));
        } else {
            assertThat(text).contains("```text\n" + printed + "```");
        }
    }

    private static Code code(String section) {
        return new Code(
                SOURCE.matcher(section).results().map(each -> each.group(1)).toList());
    }
}

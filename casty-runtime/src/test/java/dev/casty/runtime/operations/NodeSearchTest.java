package dev.casty.runtime.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class NodeSearchTest {
    @Test
    void aKeyIsFoundAsItWasTypedAndAsItsPathShowsIt() {
        var path = "/file-Docs%2F100%25%2C%0Asure";

        assertThat(List.of("docs/100%,\nsure", "s/1", "docs%2f100")).allMatch(each -> NodeSearch.contains(path, each));
        assertThat(List.of("docs/100/", "docs100")).noneMatch(each -> NodeSearch.contains(path, each));
    }

    @Test
    void aNameThatOnlyResemblesAnEscapeIsSearchedToo() {
        assertThat(NodeSearch.contains("/rate-5%-%24%5C%", "5%-$\\%")).isTrue();
    }
}

package dev.casty.benchmarks.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PageTest {
    private static final String FLAT = """
        <!-- measured: flat -->
        old flat
        <!-- end of flat -->
        """;
    private static final String REMOTE = """
        <!-- measured: remote -->
        old remote
        <!-- end of remote -->
        """;

    @TempDir
    Path folder;

    @Test
    void aPartReplacesOnlyItsOwnResults() throws IOException {
        var page = page("By hand.\n" + FLAT + "Notes.\n" + REMOTE);

        page.write(Part.FLAT, "new\n");
        page.write(Part.FLAT, "newer\n");

        assertThat(page.file()).hasContent("By hand.\n" + FLAT.replace("old flat", "newer") + "Notes.\n" + REMOTE);
    }

    @Test
    void aDuplicateEndMarkerIsDetectedBeforeMeasuring() throws IOException {
        var page = page(FLAT + "Pasted.\n<!-- end of flat -->\n");

        assertThatThrownBy(() -> page.check(List.of(Part.FLAT)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("'<!-- end of flat -->' is there twice");
    }

    @Test
    void aRegionThatEnclosesAnotherIsNotOverwritten() throws IOException {
        var text = FLAT.replace("old flat\n", REMOTE);
        var page = page(text);

        assertThatThrownBy(() -> page.write(Part.FLAT, "new\n"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("another comment");
        assertThat(page.file()).hasContent(text);
    }

    @Test
    void aNewPageHasARegionForEachMeasuredPart() throws IOException {
        var page = new Page(folder.resolve("new.md"));

        page.check(List.of(Part.FLAT, Part.REMOTE));
        page.write(Part.REMOTE, "new\n");

        assertThat(page.file()).content().contains("<!-- measured: remote -->\nnew\n<!-- end of remote -->\n");
    }

    @Test
    void theProjectsPageHasARegionForEachPart() {
        assertThatCode(() -> new Page(Page.inCheckout()).check(List.of(Part.values())))
                .doesNotThrowAnyException();
    }

    @Test
    void aQuickRunDoesNotUpdateThePage() {
        assertThat(Options.read("--quick").output()).isNull();
        assertThat(Options.read().output()).isEqualTo(Page.inCheckout());
    }

    private Page page(String text) throws IOException {
        return new Page(Files.writeString(folder.resolve("page.md"), text));
    }
}

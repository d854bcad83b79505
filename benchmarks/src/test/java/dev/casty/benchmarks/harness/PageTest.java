package dev.casty.benchmarks.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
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

    private static final Origin FIRST = new Origin(LocalDate.EPOCH, "at commit `1`");
    private static final Origin SECOND = new Origin(LocalDate.EPOCH, "at commit `2`");

    @TempDir
    Path folder;

    @Test
    void aPartReplacesOnlyItsOwnResults() throws IOException {
        var page = page("By hand.\n" + FLAT + "Notes.\n" + REMOTE);

        page.prepare(List.of(Part.FLAT), FIRST);
        page.write(Part.FLAT, "new\n", FIRST);
        page.write(Part.FLAT, "newer\n", FIRST);

        var flat = FLAT.replace("old flat\n", "newer\n\n" + FIRST.markdown());
        assertThat(page.file()).content().startsWith("By hand.\n" + flat + "Notes.\n" + REMOTE);
    }

    @Test
    void aDuplicateEndMarkerIsDetectedBeforeMeasuring() throws IOException {
        var page = page(FLAT + "Pasted.\n<!-- end of flat -->\n");

        assertThatThrownBy(() -> page.prepare(List.of(Part.FLAT), FIRST))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("'<!-- end of flat -->' exactly once");
    }

    @Test
    void aRegionThatEnclosesAnotherIsNotOverwritten() throws IOException {
        var text = FLAT.replace("old flat\n", REMOTE);
        var page = page(text);

        assertThatThrownBy(() -> page.prepare(List.of(Part.FLAT), FIRST))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("another comment");
        assertThat(page.file()).hasContent(text);
    }

    @Test
    void onlyAPartFromAnotherCommitStatesItsOwnOrigin() throws IOException {
        var page = new Page(folder.resolve("new.md"));
        page.prepare(Part.ON_PAGE, FIRST);
        page.write(Part.CARTS, "carts\n", FIRST);

        page.prepare(List.of(Part.HTTP), SECOND);
        page.write(Part.HTTP, "http\n", SECOND);

        assertThat(page.file())
                .content()
                .containsOnlyOnce(FIRST.markdown())
                .contains("\ncarts\n", "http\n\n" + SECOND.markdown());
    }

    @Test
    void aCompleteRunRemovesTheOldResultsFirst() throws IOException {
        var page = new Page(folder.resolve("new.md"));
        page.prepare(Part.ON_PAGE, FIRST);
        page.write(Part.CARTS, "stale\n", FIRST);

        page.prepare(Part.ON_PAGE, SECOND);

        assertThat(page.file()).content().contains(SECOND.markdown()).doesNotContain("stale", FIRST.markdown());
    }

    @Test
    void theProjectsPageHasTheRegionsOfACompleteRunAndNoOthers() throws IOException {
        var text = Files.readString(Page.inCheckout());

        assertThat(Part.values())
                .filteredOn(part -> new PageRegion(part.id()).addTo(text).equals(text))
                .containsExactlyElementsOf(Part.ON_PAGE);
    }

    private Page page(String text) throws IOException {
        return new Page(Files.writeString(folder.resolve("page.md"), text));
    }
}

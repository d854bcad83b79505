package dev.casty.tests.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the links between pages, and the order of the guide's chapters. */
class LinksTest {
    private static final Path GUIDE = Source.ROOT.resolve("docs/guide");
    /** Matches a relative link, and captures its file and its anchor. */
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)#:]*)(?:#([^)]*))?\\)");

    private static final Pattern CHAPTER =
            Pattern.compile("^\\| \\[([^]]+)]\\(([\\w-]+\\.md)\\) \\|", Pattern.MULTILINE);
    /** Matches a row of the index, and captures its page and its last cell. */
    private static final Pattern CHAPTER_WITH_SAMPLES =
            Pattern.compile("^\\| \\[[^]]+]\\(([\\w-]+\\.md)\\) \\|.*\\| (.+) \\|$", Pattern.MULTILINE);

    static List<Path> pages() throws IOException {
        try (var docs = Files.walk(Source.ROOT.resolve("docs"))) {
            var top = Stream.of("README.md", "CHANGELOG.md", "CONTRIBUTING.md", "samples/README.md")
                    .map(Source.ROOT::resolve);
            return Stream.concat(
                            top,
                            docs.filter(file -> file.toString().endsWith(".md")).sorted())
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("pages")
    void everyLinkPointsToAnExistingFileAndHeading(Path page) throws IOException {
        for (var link : LINK.matcher(prose(page)).results().toList()) {
            var target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
            assertThat(target).as("%s in %s", link.group(), page).exists();
            if (link.group(2) != null) {
                assertThat(headings(target)).as("%s in %s", link.group(), page).contains(link.group(2));
            }
        }
    }

    @Test
    void theNextLinksFollowTheOrderOfTheIndex() throws IOException {
        var index = Files.readString(GUIDE.resolve("index.md"));
        var chapters = CHAPTER.matcher(index.substring(0, index.indexOf("\n## Reference")))
                .results()
                .toList();

        for (int i = 0; i + 1 < chapters.size(); i++) {
            var next = chapters.get(i + 1);
            assertThat(lastLine(GUIDE.resolve(chapters.get(i).group(2))))
                    .as("the last line of %s", chapters.get(i).group(2))
                    .isEqualTo("Next: [" + next.group(1) + "](" + next.group(2) + ")");
        }
        assertThat(lastLine(GUIDE.resolve(chapters.getLast().group(2)))).contains("(index.md)");
    }

    @Test
    void theReadmeLinksToEachPageOfTheFirstPath() throws IOException {
        var readme = prose(Source.ROOT.resolve("README.md"));

        assertThat(firstPath())
                .isNotEmpty()
                .allSatisfy(row -> assertThat(readme).contains("(docs/guide/" + row.group(1) + ")"));
    }

    @Test
    void eachPageOfTheFirstPathQuotesTheSamplesThatTheIndexNames() throws IOException {
        for (var row : firstPath()) {
            var page = Files.readString(GUIDE.resolve(row.group(1)));
            assertThat(row.group(2).replace("`", "").split(", "))
                    .as("the samples of %s", row.group(1))
                    .allSatisfy(sample -> assertThat(page).containsPattern(snippetOf(sample)));
        }
    }

    @Test
    void theIndexOfTheSamplesLinksToEachProjectAndProgram() throws IOException {
        var samples = Source.ROOT.resolve("samples");
        var linked = LINK.matcher(prose(samples.resolve("README.md")))
                .results()
                .map(link -> samples.resolve(link.group(1)))
                .toList();
        try (var folders = Files.list(samples);
                var programs = Files.list(samples.resolve("src/main/java/casty/samples"))) {
            var projects = folders.filter(each -> Files.exists(each.resolve("pom.xml")));
            assertThat(linked).containsAll(Stream.concat(projects, programs).toList());
        }
    }

    @Test
    void theIndexOfTheGuideNamesEachOfItsPages() throws IOException {
        var index = Files.readString(GUIDE.resolve("index.md"));
        try (var files = Files.list(GUIDE)) {
            assertThat(files.map(file -> file.getFileName().toString()).filter(name -> !name.equals("index.md")))
                    .allSatisfy(name -> assertThat(index).contains("(" + name + ")"));
        }
    }

    @Test
    void theIndexOfTheGuideNamesEachReferencePage() throws IOException {
        var index = Files.readString(GUIDE.resolve("index.md"));
        try (var files = Files.list(GUIDE.resolveSibling("reference"))) {
            assertThat(files)
                    .allSatisfy(file -> assertThat(index).contains("(../reference/" + file.getFileName() + ")"));
        }
    }

    /** Returns the rows of the index's first table, as matches of {@link #CHAPTER_WITH_SAMPLES}. */
    private static List<MatchResult> firstPath() throws IOException {
        var firstSection = Files.readString(GUIDE.resolve("index.md")).split("\n## ", -1)[1];
        return CHAPTER_WITH_SAMPLES.matcher(firstSection).results().toList();
    }

    /** Matches a snippet marker for a sample, whose package is the first word of its name. */
    private static Pattern snippetOf(String sample) {
        var packageName = sample.replaceFirst("-.*", "");
        return Pattern.compile("<!-- snippet: samples/src/\\w+/java/casty/samples/" + packageName + "/");
    }

    private static String lastLine(Path page) throws IOException {
        return Files.readAllLines(page).getLast();
    }

    /** Returns the page without its fenced blocks, whose brackets are not links. */
    private static String prose(Path page) throws IOException {
        return Files.readString(page).replaceAll("(?ms)^```.*?^```$", "");
    }

    /** Returns the anchors that GitHub generates for the page's headings. */
    private static List<String> headings(Path page) throws IOException {
        return prose(page)
                .lines()
                .filter(line -> line.startsWith("#"))
                .map(line -> line.replaceFirst("^#+ ", "")
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                        .replace(' ', '-'))
                .toList();
    }
}

package dev.casty.dashboard;

import dev.casty.depth.Browser;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Takes screenshots of a dashboard: {@code Pictures ADDRESS FOLDER NAME=WIDTHxHEIGHT[d]=VIEW...}, where {@code d}
 * selects dark mode.
 */
final class Pictures {
    private Pictures() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        var folder = Files.createDirectories(Path.of(args[1]));
        try (var browser = Browser.start()) {
            for (int i = 2; i < args.length; i++) {
                var parts = args[i].split("=", 3);
                var size = parts[1].replace("d", "").split("x");
                browser.setViewport(Integer.parseInt(size[0]), Integer.parseInt(size[1]), parts[1].endsWith("d"));
                browser.open(URI.create("about:blank"));
                browser.open(URI.create(args[0] + "#/" + parts[2]));
                for (int looks = 0; looks < 100 && browser.text().length() < 40; looks++) {
                    Thread.sleep(100);
                }
                Thread.sleep(300);
                browser.screenshot(folder.resolve(parts[0] + ".png"));
            }
        }
    }
}

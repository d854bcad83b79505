package dev.casty.tests.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** The project templates, which tests expand without running Maven. */
enum Archetype {
    PLAIN("casty-archetype"),
    SPRING("casty-spring-archetype");

    private final String module;

    Archetype(String module) {
        this.module = module;
    }

    /** Returns the files of a new project by their paths, with {@code name} as its group, artifact and package. */
    Map<String, String> generate(String name) throws IOException {
        var templates = Source.ROOT.resolve(module).resolve("src/main/resources/archetype-resources");
        var project = new TreeMap<String, String>();
        try (var files = Files.walk(templates)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                var text = Files.readString(file)
                        .replaceAll("\\$package|\\$\\{(package|groupId|artifactId)}", name)
                        .replace("${version}", "1");
                project.put(target(templates.relativize(file), name), text);
            }
        }
        return project;
    }

    private static String target(Path template, String packageName) {
        return template.toString()
                .replace('\\', '/')
                .replace("/java/", "/java/" + packageName.replace('.', '/') + "/")
                .replace("__gitignore__", ".gitignore");
    }
}

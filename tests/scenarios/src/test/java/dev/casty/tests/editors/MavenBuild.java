package dev.casty.tests.editors;

import static java.util.stream.Collectors.joining;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Builds a workspace with Maven, into the folders that the editor also uses. It needs only the plugins of Casty's own build. */
final class MavenBuild {
    private MavenBuild() {}

    static void run(Workspace workspace, String... goals) throws IOException, InterruptedException {
        var modules = workspace.modules.stream().map("<module>%s</module>"::formatted);
        workspace.write(
                "pom.xml",
                pom("shop", "<packaging>pom</packaging><modules>" + modules.collect(joining()) + "</modules>"));
        for (var each : workspace.modules) {
            workspace.write(
                    each + "/pom.xml", pom(each, "<dependencies>" + dependencies(workspace, each) + "</dependencies>"));
        }
        var repository =
                Stream.ofNullable(System.getProperty("localRepository")).map("-Dmaven.repo.local="::concat);
        var command = Stream.of(
                        Stream.of(Tools.program("mvn").toString(), "-B", "--offline"), repository, Stream.of(goals))
                .flatMap(each -> each);
        var run = Tools.run(workspace.root, command.toArray(String[]::new));
        if (!run.succeeded()) {
            throw new IllegalStateException(run.output());
        }
    }

    private static String dependencies(Workspace workspace, String module) {
        var dependency =
                "<dependency><groupId>shop</groupId><artifactId>%s</artifactId><version>1</version>%s</dependency>";
        return Stream.concat(
                        workspace.dependenciesOf(module).stream().map(each -> dependency.formatted(each, "")),
                        Tools.RUNTIME.stream()
                                .map(each -> dependency.formatted(
                                        each.getFileName(),
                                        "<scope>system</scope><systemPath>" + each + "</systemPath>")))
                .collect(joining());
    }

    private static String pom(String name, String contents) {
        var processors = Tools.PROCESSOR.stream().map(Path::toString).collect(joining(File.pathSeparator));
        return """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <groupId>shop</groupId><artifactId>%s</artifactId><version>1</version>
              <properties><maven.compiler.release>25</maven.compiler.release></properties>
              %s
              <build><plugins>
                <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
                <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
                <plugin>
                  <artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version>
                  <configuration>
                    <compilerArgs><arg>-processorpath</arg><arg>%s</arg></compilerArgs>
                  </configuration>
                </plugin>
              </plugins></build>
            </project>
            """.formatted(name, contents, processors);
    }
}

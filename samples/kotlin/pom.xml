<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.casty</groupId>
    <artifactId>casty-sample-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../parent/pom.xml</relativePath>
  </parent>
  <artifactId>casty-sample-kotlin</artifactId>

  <name>Casty Sample: Kotlin</name>

  <properties>
    <casty.version>${project.version}</casty.version>
    <kotlin.version>2.5.0</kotlin.version>
    <kotlin.compiler.jvmTarget>${maven.compiler.release}</kotlin.compiler.jvmTarget>
    <!-- A daemon would outlive the build and keep using the Java version that started it. -->
    <kotlin.compiler.daemon>false</kotlin.compiler.daemon>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.jetbrains.kotlin</groupId>
      <artifactId>kotlin-stdlib</artifactId>
      <version>${kotlin.version}</version>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- region plugins -->
      <plugin>
        <groupId>org.jetbrains.kotlin</groupId>
        <artifactId>kotlin-maven-plugin</artifactId>
        <version>${kotlin.version}</version>
        <configuration>
          <annotationProcessorPaths>
            <annotationProcessorPath>
              <groupId>dev.casty</groupId>
              <artifactId>casty-processor</artifactId>
              <version>${casty.version}</version>
            </annotationProcessorPath>
          </annotationProcessorPaths>
          <!-- Keeps generated types, such as CartRef and CartContext, in the stubs. -->
          <correctErrorTypes>true</correctErrorTypes>
          <mapDiagnosticLocations>true</mapDiagnosticLocations>
        </configuration>
        <executions>
          <!-- Generates Java stubs of the Kotlin classes and runs the processor on them. -->
          <execution>
            <id>kapt</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>kapt</goal>
            </goals>
            <configuration>
              <sourceDirs>
                <sourceDir>src/main/kotlin</sourceDir>
              </sourceDirs>
            </configuration>
          </execution>
          <!-- Runs before javac, which compiles the generated sources. -->
          <execution>
            <id>compile</id>
            <phase>process-sources</phase>
            <goals>
              <goal>compile</goal>
            </goals>
            <configuration>
              <sourceDirs>
                <sourceDir>src/main/kotlin</sourceDir>
                <sourceDir>target/generated-sources/kapt/compile</sourceDir>
              </sourceDirs>
              <args>
                <arg>-Werror</arg>
              </args>
            </configuration>
          </execution>
          <execution>
            <id>test-compile</id>
            <phase>process-test-sources</phase>
            <goals>
              <goal>test-compile</goal>
            </goals>
            <configuration>
              <sourceDirs>
                <sourceDir>src/test/kotlin</sourceDir>
              </sourceDirs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <proc>none</proc>
        </configuration>
      </plugin>
      <!-- endregion plugins -->
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Not part of an application's build: tests every kind of Kotlin class and property, with any -Dcasty.depth. -->
      <id>constructs</id>
      <activation>
        <property>
          <name>casty.depth</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>dev.casty</groupId>
          <artifactId>casty-testkit</artifactId>
          <version>${casty.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jetbrains.kotlin</groupId>
            <artifactId>kotlin-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>test-kapt</id>
                <phase>generate-test-sources</phase>
                <goals>
                  <goal>test-kapt</goal>
                </goals>
                <configuration>
                  <sourceDirs>
                    <sourceDir>src/test/constructs</sourceDir>
                  </sourceDirs>
                </configuration>
              </execution>
              <execution>
                <id>test-compile</id>
                <configuration>
                  <sourceDirs combine.children="append">
                    <sourceDir>src/test/constructs</sourceDir>
                    <sourceDir>target/generated-sources/kapt/test</sourceDir>
                  </sourceDirs>
                </configuration>
              </execution>
              <!-- Generates the stubs of the invalid sources for DiagnosticsTest. It runs last, because it clears kapt's folders. -->
              <execution>
                <id>diagnostics</id>
                <phase>process-test-classes</phase>
                <goals>
                  <goal>test-kapt</goal>
                </goals>
                <configuration>
                  <sourceDirs>
                    <sourceDir>src/test/diagnostics</sourceDir>
                  </sourceDirs>
                  <aptMode>stubs</aptMode>
                  <correctErrorTypes>false</correctErrorTypes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

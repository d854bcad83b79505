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
    <kotlin.version>2.4.21</kotlin.version>
    <kotlin.compiler.jvmTarget>21</kotlin.compiler.jvmTarget>
    <!-- A process that outlives the build would be Maven's Java of that time. -->
    <kotlin.compiler.daemon>false</kotlin.compiler.daemon>
  </properties>

  <profiles>
    <profile>
      <!-- Kotlin's compiler, and Casty's processor with it, run inside Maven: on Maven's own Java, whatever the toolchain is. -->
      <id>kotlin</id>
      <activation>
        <jdk>[21,)</jdk>
      </activation>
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
          <plugin>
            <groupId>org.jetbrains.kotlin</groupId>
            <artifactId>kotlin-maven-plugin</artifactId>
            <version>${kotlin.version}</version>
            <executions>
              <!-- Makes Java stubs of the Kotlin classes and runs the processor on them. -->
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
                  <annotationProcessorPaths>
                    <annotationProcessorPath>
                      <groupId>dev.casty</groupId>
                      <artifactId>casty-processor</artifactId>
                      <version>${project.version}</version>
                    </annotationProcessorPath>
                  </annotationProcessorPaths>
                </configuration>
              </execution>
              <!-- Before javac, which compiles what the processor has generated. -->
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
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

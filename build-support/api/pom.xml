<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.casty</groupId>
    <artifactId>casty-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>casty-api-check</artifactId>
  <packaging>pom</packaging>

  <name>Casty API Check</name>
  <description>Compares the public API with the last release. Part of the build when -Dapi.released is set.</description>

  <properties>
    <!-- Not published. -->
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.github.siom79.japicmp</groupId>
      <artifactId>japicmp</artifactId>
      <version>1.1.0</version>
    </dependency>

    <!-- The jars to compare. The check fails if a released jar with an API has no counterpart here. -->
    <dependency>
      <groupId>dev.casty</groupId>
      <artifactId>casty-annotations</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.casty</groupId>
      <artifactId>casty-runtime</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.casty</groupId>
      <artifactId>casty-cluster</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.casty</groupId>
      <artifactId>casty-journal</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.casty</groupId>
      <artifactId>casty-dashboard</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.casty</groupId>
      <artifactId>casty-micrometer</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.casty</groupId>
      <artifactId>casty-opentelemetry</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.casty</groupId>
      <artifactId>casty-postgres</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.casty</groupId>
      <artifactId>casty-spring-boot-starter</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.casty</groupId>
      <artifactId>casty-testkit</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>api</id>
            <phase>verify</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>false</skip>
              <workingDirectory>${session.executionRootDirectory}</workingDirectory>
              <arguments combine.self="override">
                <argument>-XX:+UseSerialGC</argument>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-cp</argument>
                <classpath/>
                <argument>${project.basedir}/ApiCheck.java</argument>
                <argument>${api.released}</argument>
                <argument>${project.basedir}/intended-breaks.txt</argument>
                <argument>${project.basedir}/../../CHANGELOG.md</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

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
  <artifactId>casty-sample-thumbnails</artifactId>

  <name>Casty Sample: Thumbnails</name>

  <properties>
    <exec.skip>false</exec.skip>
    <exec.mainClass>casty.samples.thumbnails.Main</exec.mainClass>
    <!-- The node that exec:exec starts: -Dkind=worker -Dport=7404. -->
    <kind>main</kind>
    <port>7401</port>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.casty</groupId>
      <artifactId>casty-cluster</artifactId>
    </dependency>

    <dependency>
      <groupId>dev.casty</groupId>
      <artifactId>casty-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.casty</groupId>
      <artifactId>casty-depth</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <configuration>
          <arguments combine.children="append">
            <argument>${kind}</argument>
            <argument>${port}</argument>
          </arguments>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>

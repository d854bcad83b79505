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
  <artifactId>casty-sample-kubernetes</artifactId>

  <name>Casty Sample: Kubernetes</name>

  <dependencies>
    <dependency>
      <groupId>dev.casty</groupId>
      <artifactId>casty-cluster</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.casty</groupId>
      <artifactId>casty-postgres</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- Builds the image as target/jib-image.tar, without a Docker engine. -->
      <id>image</id>
      <build>
        <plugins>
          <plugin>
            <groupId>com.google.cloud.tools</groupId>
            <artifactId>jib-maven-plugin</artifactId>
            <version>3.5.4</version>
            <configuration>
              <from>
                <image>${base.image}</image>
              </from>
              <to>
                <image>${image}</image>
              </to>
              <container>
                <mainClass>casty.samples.kubernetes.Shop</mainClass>
              </container>
            </configuration>
            <executions>
              <execution>
                <phase>package</phase>
                <goals>
                  <goal>buildTar</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>

  <properties>
    <base.image>eclipse-temurin:25-jre</base.image>
    <image>casty-shop:1</image>
  </properties>
</project>

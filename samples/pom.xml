<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.casty</groupId>
    <artifactId>casty-sample-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>parent/pom.xml</relativePath>
  </parent>
  <artifactId>casty-samples</artifactId>

  <name>Casty Samples</name>
  <description>The programs of the user guide, one package per chapter, and the tests of their output.</description>

  <properties>
    <sample.parent>${project.basedir}/parent</sample.parent>
    <!-- Some programs start processes and wait for them. -->
    <forks.deep>3</forks.deep>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.casty</groupId>
      <artifactId>casty-cluster</artifactId>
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
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-registry-prometheus</artifactId>
      <version>${micrometer.version}</version>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-sdk</artifactId>
      <version>${opentelemetry.version}</version>
    </dependency>
    <dependency>
      <groupId>commons-io</groupId>
      <artifactId>commons-io</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- Runs one program: mvn -q -pl samples -am compile exec:exec -Dsample=first-cart -->
      <id>run</id>
      <activation>
        <property>
          <name>sample</name>
        </property>
      </activation>
      <properties>
        <exec.skip>false</exec.skip>
        <exec.mainClass>casty.samples.${sample.package}.Main</exec.mainClass>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <executions>
              <execution>
                <!-- A sample's package is the first word of its name. -->
                <id>package-of-sample</id>
                <goals>
                  <goal>regex-property</goal>
                </goals>
                <configuration>
                  <name>sample.package</name>
                  <value>${sample}</value>
                  <regex>-.*</regex>
                  <failIfNoMatch>false</failIfNoMatch>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <profile>
      <id>checkout</id>
      <activation>
        <property>
          <name>sample</name>
          <value>checkout</value>
        </property>
      </activation>
      <properties>
        <!-- The number of times that the shop is killed: -Dkills=300. -->
        <kills>3</kills>
        <!-- The number of nodes: -Dnodes=3. -->
        <nodes>1</nodes>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <configuration>
              <arguments combine.children="append">
                <argument>${kills}</argument>
                <argument>${nodes}</argument>
              </arguments>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>

    <profile>
      <!-- Inactive while a sample runs: -am would build the test dependencies, and exec:exec would also run the shopping cart. -->
      <id>tests</id>
      <activation>
        <property>
          <name>!sample</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>dev.casty</groupId>
          <artifactId>casty-sample-shopping-cart</artifactId>
          <version>${project.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.casty</groupId>
          <artifactId>casty-sample-kubernetes</artifactId>
          <version>${project.version}</version>
          <scope>test</scope>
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
        <!-- Runs the tests that fail on purpose. -->
        <dependency>
          <groupId>org.junit.platform</groupId>
          <artifactId>junit-platform-launcher</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.assertj</groupId>
          <artifactId>assertj-core</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>

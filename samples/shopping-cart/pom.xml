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
  <artifactId>casty-sample-shopping-cart</artifactId>

  <name>Casty Sample: Shopping Cart</name>

  <properties>
    <exec.skip>false</exec.skip>
    <exec.mainClass>casty.samples.cart.Main</exec.mainClass>
    <!-- The input file for exec:exec: -Dorders=my-orders.csv, relative to the folder in which Maven was started. -->
    <orders>${project.basedir}/src/main/resources/casty/samples/cart/orders.csv</orders>
    <!-- The folder that stores the carts between runs: -Djournal=carts. Without it, they are discarded. -->
    <journal/>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.casty</groupId>
      <artifactId>casty-dashboard</artifactId>
    </dependency>
    <dependency>
      <groupId>de.siegmar</groupId>
      <artifactId>fastcsv</artifactId>
    </dependency>
    <dependency>
      <groupId>commons-io</groupId>
      <artifactId>commons-io</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <configuration>
          <workingDirectory>${session.executionRootDirectory}</workingDirectory>
          <arguments combine.children="append">
            <argument>${orders}</argument>
            <argument>${journal}</argument>
          </arguments>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.casty</groupId>
    <artifactId>casty-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>casty-benchmarks</artifactId>

  <name>Casty Benchmarks</name>
  <description>Workload benchmarks of Casty and its peers, and JMH microbenchmarks. Built only with -Pbenchmarks, as in CI.</description>

  <properties>
    <!-- Not published. -->
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- The results page: mvn -q -Pbenchmarks -pl benchmarks -am compile exec:exec (see Harness for options)
         JMH: the same with "-Dexec.args=-cp %classpath org.openjdk.jmh.Main -prof gc" -->
    <exec.skip>false</exec.skip>
    <exec.mainClass>dev.casty.benchmarks.harness.Harness</exec.mainClass>
    <!-- Includes provided dependencies, because CompileTime runs the processor. -->
    <exec.classpathScope>test</exec.classpathScope>

    <pekko.version>2.1.0</pekko.version>
    <pekko-jdbc.version>2.0.0</pekko-jdbc.version>
    <vertx.version>5.2.5</vertx.version>
    <rocksdb.version>11.14.0</rocksdb.version>
    <dbos.version>1.1.0-m6</dbos.version>
    <hikari.version>7.1.0</hikari.version>
    <spring-boot.version>4.2.1</spring-boot.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
  </properties>

  <dependencies>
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
      <artifactId>casty-micrometer</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.casty</groupId>
      <artifactId>casty-dashboard</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.casty</groupId>
      <artifactId>casty-postgres</artifactId>
    </dependency>
    <!-- For its PostgreSQL server. -->
    <dependency>
      <groupId>dev.casty</groupId>
      <artifactId>casty-testkit</artifactId>
    </dependency>
    <!-- Also on the processor path below; declared here so that Maven builds it first. -->
    <dependency>
      <groupId>dev.casty</groupId>
      <artifactId>casty-processor</artifactId>
      <scope>provided</scope>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>commons-io</groupId>
      <artifactId>commons-io</artifactId>
    </dependency>
    <!-- The peers. See docs/decisions/benchmark-method.md#peers for why these were chosen. -->
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-actor-typed_2.13</artifactId>
      <version>${pekko.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-remote_2.13</artifactId>
      <version>${pekko.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-cluster-typed_2.13</artifactId>
      <version>${pekko.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-cluster-sharding-typed_2.13</artifactId>
      <version>${pekko.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-persistence-typed_2.13</artifactId>
      <version>${pekko.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-persistence-jdbc_2.13</artifactId>
      <version>${pekko-jdbc.version}</version>
    </dependency>
    <!-- Pekko rejects mixed module versions, and the JDBC plugin would pull in an older one. -->
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-persistence-query_2.13</artifactId>
      <version>${pekko.version}</version>
    </dependency>
    <dependency>
      <groupId>com.zaxxer</groupId>
      <artifactId>HikariCP</artifactId>
      <version>${hikari.version}</version>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-webmvc</artifactId>
      <version>${spring-boot.version}</version>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
      <version>${hdrhistogram.version}</version>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-core</artifactId>
      <version>${vertx.version}</version>
    </dependency>
    <dependency>
      <groupId>org.rocksdb</groupId>
      <artifactId>rocksdbjni</artifactId>
      <version>${rocksdb.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.dbos</groupId>
      <artifactId>transact</artifactId>
      <version>${dbos.version}</version>
    </dependency>
    <dependency>
      <groupId>org.msgpack</groupId>
      <artifactId>msgpack-core</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>runtime</scope>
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
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- Vert.x's classes refer to annotations that are not among its dependencies. -->
            <arg>-Xlint:-classfile</arg>
            <!-- No stored data outlives a run, so the schema file is temporary. -->
            <arg>-Acasty.schema=${project.build.directory}/casty.schema</arg>
            <arg>-Acasty.schema.update=true</arg>
          </compilerArgs>
          <annotationProcessorPaths combine.children="append">
            <path>
              <groupId>dev.casty</groupId>
              <artifactId>casty-processor</artifactId>
              <version>${project.version}</version>
            </path>
            <path>
              <groupId>org.openjdk.jmh</groupId>
              <artifactId>jmh-generator-annprocess</artifactId>
              <version>${jmh.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Passes -Dbenchmark as the program's argument. A profile avoids an empty argument when it is not set. -->
      <id>argument</id>
      <activation>
        <property>
          <name>benchmark</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <configuration>
              <arguments combine.children="append">
                <argument>${benchmark}</argument>
              </arguments>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>shop</groupId><artifactId>shop</artifactId><version>1</version>
  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <exec.executable>java</exec.executable>
    <exec.args>-cp %classpath Cart</exec.args>
  </properties>
  <dependencies><dependency>
    <groupId>dev.casty</groupId><artifactId>casty-runtime</artifactId><version>0.1.0-SNAPSHOT</version>
  </dependency></dependencies>
  <build><plugins>
    <plugin>
      <artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version>
      <configuration>
        <annotationProcessorPaths><path>
          <groupId>dev.casty</groupId><artifactId>casty-processor</artifactId><version>0.1.0-SNAPSHOT</version>
        </path></annotationProcessorPaths>
      </configuration>
    </plugin>
  </plugins></build>
</project>

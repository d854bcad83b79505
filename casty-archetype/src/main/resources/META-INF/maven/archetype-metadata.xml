<?xml version="1.0" encoding="UTF-8"?>
<archetype-descriptor xmlns="https://maven.apache.org/plugins/maven-archetype-plugin/archetype-descriptor/1.1.0"
                      xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
                      xsi:schemaLocation="https://maven.apache.org/plugins/maven-archetype-plugin/archetype-descriptor/1.1.0 https://maven.apache.org/xsd/archetype-descriptor-1.1.0.xsd"
                      name="casty">
  <requiredProperties>
    <requiredProperty key="groupId">
      <defaultValue>shop</defaultValue>
    </requiredProperty>
    <requiredProperty key="artifactId">
      <defaultValue>shop</defaultValue>
    </requiredProperty>
    <requiredProperty key="version">
      <defaultValue>1</defaultValue>
    </requiredProperty>
    <requiredProperty key="package">
      <defaultValue>${groupId}</defaultValue>
    </requiredProperty>
  </requiredProperties>
  <fileSets>
    <fileSet filtered="true" packaged="true" encoding="UTF-8">
      <directory>src/main/java</directory>
    </fileSet>
    <fileSet filtered="true" packaged="true" encoding="UTF-8">
      <directory>src/test/java</directory>
    </fileSet>
    <fileSet>
      <directory/>
      <includes>
        <include>README.md</include>
      </includes>
    </fileSet>
    <fileSet filtered="true" encoding="UTF-8">
      <directory/>
      <includes>
        <include>casty.schema</include>
      </includes>
    </fileSet>
  </fileSets>
</archetype-descriptor>

<?xml version="1.0" encoding="UTF-8"?>
<archetype-descriptor xmlns="https://maven.apache.org/plugins/maven-archetype-plugin/archetype-descriptor/1.1.0" name="@project.artifactId@">
  <fileSets>
    <fileSet filtered="true" encoding="UTF-8">
      <directory></directory>
      <includes>
        <include>README.md</include>
      </includes>
    </fileSet>
    <fileSet encoding="UTF-8">
      <directory>conf</directory>
    </fileSet>
    <fileSet encoding="UTF-8">
      <directory>src/assembly</directory>
    </fileSet>
    <fileSet>
      <directory>src/main/resources</directory>
    </fileSet>
  </fileSets>
</archetype-descriptor>
